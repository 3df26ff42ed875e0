import assert from 'node:assert/strict';
import { type Readings, timeOf } from '../bulk/other-client.ts';
import { TIME } from '../bulk/results.ts';
import { type Purpose, readBare } from '../reading/readers.ts';
import { COPY, createTree, NEEDLE, SINGLE } from './shapes.ts';
import type { Scene, Way } from './task.ts';

/** The bare reader's batches have a fixed count, which is too many for larger values. */
const BATCHED_CHARS_MAX = 10_000;

const timed = async (work: () => Promise<unknown>): Promise<Readings> => ({
  [TIME]: (await timeOf(work)) / 1_000,
});

async function readAll({ address, tree }: Scene, purpose: Purpose): Promise<Readings> {
  const hasMultiRead = [...tree.values()].every(({ length }) => length < BATCHED_CHARS_MAX);
  const { ms, znodes } = await readBare({ address, hasMultiRead }, purpose);
  assert.ok(znodes > tree.size);
  return { [TIME]: ms / 1_000 };
}

/** Sends only the requests that a task needs, and neither checks, stores nor formats anything. */
export const bare: Way = {
  read: ({ client }) => timed(() => client.getData(SINGLE)),
  write: ({ client }) => timed(() => client.setData(SINGLE, NEEDLE)),
  search: (scene) => readAll(scene, 'search'),
  export: (scene) => readAll(scene, 'backup'),
  backup: (scene) => readAll(scene, 'backup'),
  import: ({ client, tree }) => timed(() => createTree(client, COPY, tree)),
  compare: (scene) => readAll(scene, 'backup'),
};
