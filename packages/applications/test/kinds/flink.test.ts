import { expect, it } from 'vitest';
import { flink } from '../../src/index.ts';
import { modelOf, problemsIn, statusesOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';

const ROOT = '/flink/lab';
const JOB = 'a144af64751a2b21398b63627cf7064f';
const problems = (tree: RecordedTree) => problemsIn(flink, tree, ROOT);

function moved(...moves: readonly (readonly [from: string, to: string])[]): RecordedTree {
  const tree = RecordedTree.exported('flink');
  for (const [from, to] of moves) tree.move(`${ROOT}/${from}`, `${ROOT}/${to}`);
  return tree;
}

it('reads the leader and the standby JobManagers of Flink 2', async () => {
  expect(await modelOf(flink, RecordedTree.read('flink'), '/flink/prod')).toMatchObject({
    facts: { kind: 'flink', jobManagers: 2, leader: { is: 'held', by: '127.0.0.1:29021' }, jobs: 0 },
    processes: [
      { sessions: [0x101n], role: 'jobManager', name: '127.0.0.1:29021' },
      { sessions: [0x102n], role: 'standbyJobManager', name: '' },
    ],
  });
});

it('recognises Flink only with a folder of jobs', async () => {
  expect(await flink.recognise(ROOT, new Set(['leader', 'jobs']))).toBeNull();
  expect(await flink.recognise(ROOT, new Set(['leader', 'jobgraphs']))).toBe('certain');
});

it.each([
  ['2', () => moved(['jobgraphs', 'execution-plans'])],
  ['1.20', () => moved()],
  ['1.15', () => moved([`leader/job-${JOB}`, `leader/${JOB}`])],
  [
    '1.14',
    () => moved(['leader/latch', 'leader/rest_server/latch'], [`leader/job-${JOB}`, `jobs/${JOB}/leader`]),
  ],
  [
    '1.13',
    () =>
      moved(
        ['leader/latch', 'leaderlatch/rest_server_lock'],
        ['leader/rest_server/connection_info', 'leader/rest_server_lock'],
        [`leader/job-${JOB}/connection_info`, `leader/${JOB}/job_manager_lock`],
        [`jobs/${JOB}/checkpoints`, `checkpoints/${JOB}`],
      ),
  ],
])('reads a running job with its last checkpoint in the layout of Flink %s', async (_, treeOf) => {
  const model = await modelOf(flink, treeOf(), ROOT);
  expect(model.facts).toMatchObject({ jobManagers: 2, jobs: 1, leader: { by: '127.0.0.1:26602' } });
  expect([statusesOf(model), model.units?.[0]?.cells?.checkpoint]).toEqual([{ [JOB]: 'ok' }, 9]);
  expect(await problems(treeOf())).toEqual([]);
});

it('names the file that a JobManager needs if Flink has a job but no JobManager', async () => {
  const [problem, ...others] = await problems(RecordedTree.exported('flink-stale-job-graph'));
  expect([problem?.kind, problem?.level, others]).toEqual(['gone', 'now', []]);
  expect(problem?.texts.en.fix).toMatch(/ file:\/srv\/example\/.*\/submittedJobGraph[0-9a-f]{12}\)\. /);
});

it('raises nothing for a stopped Flink cluster without jobs', async () => {
  expect(
    await problems(RecordedTree.exported('flink-stale-job-graph').delete(`${ROOT}/jobgraphs/${JOB}`)),
  ).toEqual([]);
});

it('does not take a candidate for the leader of Flink', async () => {
  const tree = RecordedTree.exported('flink').delete(`${ROOT}/leader/rest_server/connection_info`);
  expect((await problems(tree))[0]).toMatchObject({ kind: 'noLeader' });
});

it('reports a Flink job that nobody runs, unless it was just submitted', async () => {
  const tree = RecordedTree.exported('flink').delete(`${ROOT}/leader/job-${JOB}`);
  expect(await problems(tree)).toMatchObject([{ kind: 'unitsDown' }]);
  expect(await problems(tree.delete(`${ROOT}/jobs/${JOB}`))).toEqual([]);
});

it('reports a Flink job whose checkpoints keep failing', async () => {
  const base64 = Buffer.from([0, 0, 0, 30]).toString('base64');
  const tree = RecordedTree.exported('flink').add(`${ROOT}/jobs/${JOB}/checkpoint_id_counter`, { base64 });
  const [problem] = await problems(tree);
  expect(problem?.texts.en.evidence).toBe(
    '20 checkpoints have started since checkpoint 9, and none has completed.',
  );
  const secure = Buffer.from('t\0\x14https://flink-1:8081').toString('base64');
  const path = `${ROOT}/leader/rest_server/connection_info`;
  expect(JSON.stringify(await problems(tree.delete(path).add(path, { base64: secure })))).toContain(
    'https://flink-1:8081/jobs/',
  );
});

it("raises nothing if Flink's addresses are masked", async () => {
  expect(
    await problems(RecordedTree.exported('flink').hide(`${ROOT}/leader/rest_server/connection_info`)),
  ).toEqual([]);
});
