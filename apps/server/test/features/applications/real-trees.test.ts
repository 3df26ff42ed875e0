import { readdirSync } from 'node:fs';
import { meaningsOf } from '@vivarium/applications';
import { describe, expect, it } from 'vitest';
import { BROKEN, HEALTHY } from '../../../../../packages/applications/test/exports/expected.ts';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { ApplicationOwners } from '../../../src/features/applications/ownership/application-owners.ts';
import { detailsOf } from '../../../src/features/applications/views/details.ts';
import { backlogRows, processRows, unitRows } from '../../../src/features/applications/views/rows.ts';
import { ApplicationBench } from './application-bench.ts';
import { readerOf } from './recorded-reader.ts';

/** Shortly after the trees were exported. */
const EXPORTED_MS = 1_798_352_000_000;
const NAMES = [...HEALTHY, ...Object.keys(BROKEN)];
const NONSENSE = /undefined|\bnull\b|NaN|\[object|Infinity/;

async function examined(tree: RecordedTree, stepS = 10): Promise<ApplicationBench> {
  const bench = new ApplicationBench(tree, { doctorS: 60, startMs: EXPORTED_MS });
  await bench.run(60, stepS);
  return bench;
}

/** Returns every text that the page would show. */
function textsOf({ registry, findings }: ApplicationBench): string[] {
  const sessions = { aliasOf: String, memberOf: () => null };
  const views = registry.states.map((state) => [
    detailsOf(state),
    processRows(state, {}, sessions),
    unitRows(state, {}),
    backlogRows(state, {}),
  ]);
  return textsIn([views, registry.listed, findings]);
}

function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

it('has an expectation for each export', () => {
  const files = readdirSync(
    new URL('../../../../../packages/applications/test/exports', import.meta.url),
  ).filter((name) => name.endsWith('.jsonl'));
  expect(NAMES.map((name) => `${name}.jsonl`).sort()).toEqual(files.sort());
});

describe.each(['', '/prod/eu'])('the trees of real applications below "%s/"', (above) => {
  it.each(HEALTHY)('%s is one application without a finding', async (name) => {
    const bench = await examined(RecordedTree.exported(name, above));
    expect(bench.registry.states.map(({ application }) => application.kind)).toEqual([name.split('-')[0]]);
    expect([bench.findings, bench.unchecked]).toEqual([[], []]);
  });

  it.each(Object.entries(BROKEN))('%s has its outage named', async (name, [rule, named]) => {
    const { findings } = await examined(RecordedTree.exported(name, above));
    expect(findings[0]).toMatchObject({ rule, level: expect.stringMatching(/now|soon/) });
    expect(findings.map(({ text, evidence, fix }) => [text.en, evidence.en, fix.en]).join(' ')).toMatch(
      named,
    );
  });
});

describe.each(NAMES)('the tree %s', (name) => {
  const exported = RecordedTree.exported(name);

  it('has whole texts for its page and for each of its znodes', async () => {
    const tree = exported.copy();
    const bench = await examined(tree);
    const owners = new ApplicationOwners(readerOf(tree), 1_000, []);
    const meanings = await Promise.all(
      tree.paths.map((path) => meaningsOf(path, bench.registry.states, owners)),
    );
    expect([...textsOf(bench), ...textsIn(meanings)].filter((text) => NONSENSE.test(text))).toEqual([]);
    const roots = bench.registry.states.map(({ root }) => `${root}/`);
    expect(
      tree.paths.filter(
        (path, index) => roots.some((root) => path.startsWith(root)) && meanings[index]?.own === null,
      ),
    ).toEqual([]);
  });

  it.each(['', '{}', '[]', 'null', '{"id":{},"shards":7}', '\u0000\u00ff\u0001'])(
    'survives the value %j in every znode',
    async (text) => {
      const tree = exported.copy();
      for (const path of tree.paths) {
        const node = await tree.node(path);
        tree.add(path, {
          text,
          ...(typeof node === 'string' || node.session === null ? {} : { session: String(node.session) }),
        });
      }
      // A finding waits 30 s at most, so the second step shows it.
      const bench = await examined(tree, 30);
      expect(
        bench.unchecked.map(({ reason }) => reason.en).filter((reason) => /failed|Error/.test(reason)),
      ).toEqual([]);
      expect(textsOf(bench).filter((each) => /undefined|NaN|\[object/.test(each))).toEqual([]);
    },
  );
});

it.each(HEALTHY)('does not call %s broken if all its values are masked', async (name) => {
  const tree = RecordedTree.exported(name);
  for (const path of tree.paths) tree.mask(path);
  expect((await examined(tree)).findings).toEqual([]);
});
