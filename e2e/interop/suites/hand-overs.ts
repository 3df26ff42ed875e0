import {
  EnsembleLoad,
  expectConsistent,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  RawSession,
  type ServerKind,
  startEnsemble,
} from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { subject } from '../subject.ts';

const theirs: ServerKind = NEWEST_KIND;
const WRITES = 50;
const HAND_OVERS = 5;

/** Tests leader hand-overs under load, in ensembles of only our members and with Apache followers. */
export const handOversSuite: Suite = {
  name: 'hand-overs',
  tag: 'release',
  run: async (report) => {
    await installApacheVersion(NEWEST_APACHE);
    for (const members of [
      [subject, subject, subject],
      [theirs, subject, subject],
      [theirs, theirs, subject],
    ])
      await handOver(report, members);
  },
};

async function handOver(report: SuiteReport, members: readonly ServerKind[]): Promise<void> {
  const name = members.join(', ');
  // skipACL lets any client request a hand-over; otherwise only an administrator may.
  const config = { skipACL: 'yes', maxClientCnxns: '0', preAllocSize: '1024' };
  const ensemble = await startEnsemble({ members, tickTimeMs: 500, label: 'hand-over', config });
  const ports = ensemble.members.map(({ server }) => server.port);
  const options = { ports, apachePorts: ports, sessionTimeoutMs: 20_000, silenceMs: 3_000 };
  const load = new EnsembleLoad({ ...options, root: '/load', clients: 6, registers: 5 });
  try {
    await load.begin();
    for (let round = 1; round <= HAND_OVERS; round += 1) {
      const leader = await ensemble.untilLed();
      // Stop once an Apache member has become the leader, because it cannot hand over.
      if (leader.kind !== subject) break;
      await report.check(`${name}: member ${leader.sid} hands over, round ${round}`, async () => {
        await load.acknowledge(WRITES);
        const session = await RawSession.open(leader.server.port);
        const reply = await session.reconfig({ members: 'nextLeader=any' });
        session.abandon();
        if (reply?.error !== 0) throw new Error(`the leader answered ${reply?.error ?? 'nothing'}`);
        await until('another member leads', async () => (await ensemble.untilLed()) !== leader);
        await ensemble.untilServing();
        await load.acknowledge(WRITES);
      });
    }
    await load.end();
    await load.readAll(ports);
    await report.check(`${name}: no acknowledged write is lost`, async () => expectConsistent(load.history));
    const gapsMs = load.history.gapsMs().slice(0, 8).map(Math.round);
    report.note(`${name}: ${load.history.acknowledged} writes; longest gaps ${gapsMs.join(', ')} ms`);
  } finally {
    await load.end(0);
    await ensemble.end();
  }
}
