import { expect, it } from 'vitest';
import { elasticjob } from '../../src/index.ts';
import { modelOf, statusesOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { certaintyOf, findingsOf } from './findings-of.ts';

const [ROOT, JOB] = ['/shop-jobs', '/shop-jobs/invoices'];
const findings = (tree: RecordedTree) => findingsOf(elasticjob, tree, ROOT);
const healthy = () => RecordedTree.exported('elasticjob');

it('shows the jobs of a healthy ElasticJob namespace and finds no problem', async () => {
  expect(await certaintyOf(elasticjob, healthy(), ROOT)).toBe('certain');
  expect(await certaintyOf(elasticjob, healthy(), JOB)).toBeNull();
  expect(await modelOf(elasticjob, healthy(), ROOT)).toMatchObject({
    facts: { jobs: 1, instances: 2 },
    processes: [{ name: '127.0.0.1', sessions: { length: 2 } }],
    units: [{ name: 'invoices', copies: [{ state: 'leader' }], cells: { cron: '0/2 * * * * ?', shards: 4 } }],
  });
  expect(await findings(healthy())).toEqual([]);
});

it('names the disabled server of a job that does not run', async () => {
  expect(await findings(RecordedTree.exported('elasticjob-disabled'))).toEqual([
    expect.stringMatching(/^now .*127\.0\.0\.1 is disabled for invoices/),
  ]);
});

it('reports a job without instances only if it is enabled and has a schedule', async () => {
  const stopped = () => healthy().delete(`${JOB}/instances`);
  expect(await findings(stopped())).toEqual([expect.stringMatching(/^now .*no server is running/)]);
  for (const text of ['cron: 0 * * * * ?\ndisabled: true\nshardingTotalCount: 1', 'shardingTotalCount: 1'])
    expect(await findings(stopped().add(`${JOB}/config`, { text }))).toEqual([]);
});

it('reads the JSON settings and empty server status of ElasticJob 2', async () => {
  const text = JSON.stringify({ jobName: 'invoices', cron: '0 * * * * ?', shardingTotalCount: 2 });
  const tree = healthy().add(`${JOB}/config`, { text }).add(`${JOB}/servers/127.0.0.1`);
  expect(statusesOf(await modelOf(elasticjob, tree, ROOT))).toEqual({ invoices: 'ok' });
});
