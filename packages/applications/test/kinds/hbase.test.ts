import { HOUR_MS } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { hbase, inShell } from '../../src/index.ts';
import { modelOf, problemsIn } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';

const SERVER = 'localhost,26201,1798345785694';
const NOW_MS = 1_798_346_100_000;
const ENABLED = { base64: Buffer.from('PBUF\x08\x00').toString('base64') };
const problems = (tree: RecordedTree, nowMs = NOW_MS) => problemsIn(hbase, tree, '/hbase', nowMs);
const logOf = (server: string, startMs: number) => `${encodeURIComponent(server)}.${startMs}`;
const withPeer = () => RecordedTree.exported('hbase').add('/hbase/replication/peers/dr/peer-state', ENABLED);

it('reads the masters and region servers of HBase, with their ports', async () => {
  const tree = RecordedTree.read('hbase', '/hbase');
  expect(await hbase.recognise('/hbase', new Set(await tree.names('/hbase')))).toBe('certain');
  const { facts, processes } = await modelOf(hbase, tree, '/hbase');
  expect(facts).toEqual({
    kind: 'hbase',
    regionServers: 1,
    master: { is: 'held', by: 'localhost' },
    standbys: 1,
  });
  expect(processes).toMatchObject([
    { sessions: [0x102n], role: 'master', name: 'localhost:16000' },
    { sessions: [0x101n], role: 'standby', name: 'localhost:16001' },
    { sessions: [0x103n], role: 'regionServer', name: 'localhost:16020', cells: { version: '2.4.18' } },
  ]);
  expect(await problems(tree)).toEqual([]);
});

it('finds nothing wrong in a healthy HBase, also if its values are masked', async () => {
  expect(await problemsIn(hbase, RecordedTree.exported('hbase', '/a'), '/a/hbase')).toEqual([]);
  const masked = RecordedTree.exported('hbase').hide('/hbase/master').hide('/hbase/meta-region-server');
  expect(await problems(masked)).toEqual([]);
});

it('reports that HBase has no active master', async () => {
  const [problem] = await problems(RecordedTree.exported('hbase-no-master'));
  expect(problem).toMatchObject({
    kind: 'noLeader',
    level: 'now',
    copy: "pgrep -af 'HMaster|HRegionServer'",
  });
});

it('reports an HBase master without region servers', async () => {
  const [problem, ...others] = await problems(RecordedTree.exported('hbase').delete(`/hbase/rs/${SERVER}`));
  expect([problem?.texts.en.text, others]).toEqual(['HBase: no region server is running', []]);
  expect(problem?.texts.en.fix).toContain('localhost:26201');
});

it('does not count hbase:meta as open on a server that has restarted', async () => {
  const tree = RecordedTree.exported('hbase').move(
    `/hbase/rs/${SERVER}`,
    '/hbase/rs/localhost,26201,1798349999999',
  );
  expect(await problems(tree)).toMatchObject([{ kind: 'unitsDown' }]);
});

it('tells a crashed HBase from one that was shut down', async () => {
  const tree = RecordedTree.exported('hbase').delete(`/hbase/rs/${SERVER}`).delete('/hbase/master');
  expect(await problems(tree)).toMatchObject([{ kind: 'gone' }]);
  expect(await problems(tree.delete('/hbase/running'))).toEqual([]);
});

it('reports the logs that wait for a disabled HBase peer, with the command that enables it', async () => {
  const found = await problems(RecordedTree.exported('hbase-replication-backlog'));
  const copy = 'echo list_peers | hbase shell -n';
  expect(found).toMatchObject([{ kind: 'backlog', level: 'soon', value: 118, copy }]);
  expect(found[0]?.texts.en.evidence).toContain('peer dr is disabled');
});

it('does not take the open logs of many idle region servers for a backlog', async () => {
  const tree = withPeer();
  for (let n = 0; n < 150; n += 1) {
    const server = `rs${n},16020,1`;
    tree.add(`/hbase/rs/${server}`, { session: `${n + 10}` });
    tree.add(`/hbase/replication/rs/${server}/dr/${logOf(server, NOW_MS - 9 * HOUR_MS)}`);
  }
  expect(await problems(tree)).toEqual([]);
  tree.add(`/hbase/replication/rs/rs1,16020,1/dr/${logOf('rs1,16020,1', NOW_MS)}`);
  expect(await problems(tree)).toMatchObject([{ kind: 'backlog', value: 151 }]);
});

it('names the dead server whose HBase queue nobody has taken over, and counts a taken queue for its peer', async () => {
  const dead = 'rs-9,16020,1';
  const log = logOf(dead, NOW_MS - 3 * HOUR_MS);
  const [left] = await problems(withPeer().add(`/hbase/replication/rs/${dead}/dr/${log}`));
  expect(left?.texts.en.fix).toContain(`stopped server ${dead}`);
  const taken = await problems(withPeer().add(`/hbase/replication/rs/${SERVER}/dr-${dead}/${log}`));
  expect(taken.map(({ texts }) => texts.en.text)).toEqual(['HBase: replication/dr is stuck']);
});

it('asks HBase about an unlisted peer, and only if no running server has a queue for it', async () => {
  const queueOf = (server: string) =>
    problems(withPeer().add(`/hbase/replication/rs/${server}/old/${logOf(server, NOW_MS)}`));
  expect(await queueOf(SERVER)).toEqual([]);
  const [problem] = await queueOf('rs-9,16020,1');
  expect(problem?.texts.en.evidence).toContain('peer old is not listed');
  expect(problem?.texts.en.fix).toMatch(/^HBase can store peers in files.*so check in HBase/);
});

it('reports a region that HBase 1 keeps in transition for long', async () => {
  const tree = RecordedTree.exported('hbase');
  tree.add('/hbase/region-in-transition/1588230740', { stat: { createdMs: NOW_MS } });
  expect(await problems(tree)).toEqual([]);
  expect(await problems(tree, NOW_MS + HOUR_MS)).toMatchObject([{ kind: 'backlog', copy: 'hbase hbck' }]);
});

it("quotes a peer's id for HBase's shell and for the user's", () => {
  expect(inShell('enable_peer', '$(x)')).toBe(`printf '%s\\n' 'enable_peer '\\''$(x)'\\''' | hbase shell -n`);
});
