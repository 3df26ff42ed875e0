import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { rebaseSteps } from '../../../src/writes/undo/rebase.ts';
import type { UndoStep, WriteFacts } from '../../../src/writes/undo/undo-step.ts';
import { UndoStore } from '../../../src/writes/undo/undo-store.ts';

const WEEK_MS = 604_800_000;
const wrote = (version: number, write: WriteFacts = {}): UndoStep => ({
  op: 'setData',
  path: '/a',
  data: '',
  version,
  czxid: '0x5',
  write,
});
let dir: string;
let store: UndoStore;

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-rebase-'));
  store = await UndoStore.open(dir, () => 0);
});
afterEach(() => rm(dir, { recursive: true }));

it.each([
  { second: 3, expected: 4 },
  { second: 4, expected: 1 },
])(
  'follows the undo of a record that wrote versions 2 and $second only without a gap',
  async ({ second, expected }) => {
    await store.keep('job', [wrote(2), wrote(second)]);
    await store.keep('undo', [wrote(second + 1, { undoes: 'job' })]);
    expect(await rebaseSteps(store, 'w1', [wrote(1)])).toMatchObject([{ version: expected }]);
  },
);

it('does not follow an undo whose write is unconfirmed', async () => {
  await store.keep('w2', [wrote(2)]);
  await store.keep('w3', [wrote(3, { undoes: 'w2', isUnconfirmed: true })]);
  expect(await rebaseSteps(store, 'w1', [wrote(1)])).toMatchObject([{ version: 1 }]);
});

it('does not read single writes that are much older than the one to undo', async () => {
  const find = vi.spyOn(store, 'find');
  await rebaseSteps(store, 'w5', [wrote(1, { atMs: WEEK_MS })]);
  const isWanted = find.mock.calls[0]?.[1];
  expect([isWanted?.('w1', 0), isWanted?.('w7', WEEK_MS), isWanted?.('job', 0)]).toEqual([false, true, true]);
});
