import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { en } from '../../../../web/src/shared/applications/en.ts';
import type { GENERAL_RECOGNISERS, RECOGNISERS } from '../../../src/features/applications/all-recognisers.ts';
import type { Recogniser } from '../../../src/features/applications/recogniser.ts';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

type Listed = (typeof RECOGNISERS | typeof GENERAL_RECOGNISERS)[number];
type KeysOf<R> =
  R extends Recogniser<infer Kind extends string, infer Role>
    ? `${'kind' | 'state'}.${Kind}` | `${'role' | 'impact'}.${Role}`
    : never;

// The type check fails here, and names the keys, if a kind or a role of a listed recogniser has no text.
en satisfies Record<KeysOf<Listed>, unknown>;

const TREES = readdirSync(new URL('trees', import.meta.url)).flatMap(
  (file) => /(.*)\.json$/.exec(file)?.[1] ?? [],
);

it.each(TREES)('sends every value that the sentence about the tree %s uses', async (tree) => {
  const applications = await applicationsIn(RecordedTree.read(tree));
  expect(applications).not.toEqual([]);
  for (const { facts } of applications) {
    const used: string[] = [];
    en[`state.${facts.kind}` as 'state.kafka'](new Proxy({}, { get: (_, name) => used.push(String(name)) }));
    expect(Object.keys(facts)).toEqual(expect.arrayContaining(used));
  }
});
