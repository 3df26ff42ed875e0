import { expect, it } from 'vitest';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { SHARED_RULES } from '../../../src/health/rules/applications/shared-rules.ts';
import { ApplicationBench } from '../../features/applications/application-bench.ts';
import { judge } from '../rule-bench.ts';

it('says in a finding what ZooKeeper did before an outage, but only if its start was seen', async () => {
  const tree = new RecordedTree({
    '/kafka/controller_epoch': { text: '1' },
    '/kafka/brokers/topics': {},
    '/kafka/brokers/ids/1': { text: '{}', session: '1' },
  });
  const bench = new ApplicationBench(tree);
  await bench.run(100);
  tree.delete('/kafka/brokers/ids/1');
  await bench.run(60);
  const evidenceWith = (past: object) => {
    const facts = {
      applicationStates: bench.registry.states,
      ensemblePast: { spells: [], elections: [], ...past },
    };
    return SHARED_RULES.flatMap((rule) => judge(rule, facts, bench.nowMs).findings).map(
      ({ evidence }) => evidence.en,
    );
  };
  const spells = [{ kind: 'noQuorum', member: null, fromMs: 70_000, toMs: 95_000 }];
  expect(evidenceWith({ fromMs: 0, spells })).toEqual([
    expect.stringContaining('ZooKeeper had no quorum for 25 s'),
  ]);
  expect(evidenceWith({ fromMs: 0 })).toEqual([
    expect.stringMatching(/\. ZooKeeper had no election or quorum loss in the \d+ s before this started\.$/),
  ]);
  expect(evidenceWith({ fromMs: 130_000 })).toEqual([expect.not.stringContaining('this started')]);
});
