import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  type Ensemble,
  EnsembleLoad,
  type EnsembleMember,
  expectConsistent,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  parseRead,
  type RawReconfig,
  RawSession,
  type ServerKind,
  startEnsemble,
} from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { subject } from '../subject.ts';

const theirs: ServerKind = NEWEST_KIND;
const WRITES = 50;
const APPLIED_MS = 60_000;

/**
 * Tests `reconfig` under load. The leader is removed and added again, and a voter becomes an observer and then a voter
 * again. The ensembles have either only our members, or a mix that starts with our leader or with Apache's.
 */
export const memberChangesSuite: Suite = {
  name: 'member changes',
  tag: 'release',
  run: async (report) => {
    await installApacheVersion(NEWEST_APACHE);
    for (const members of [
      [subject, subject, subject, subject],
      [subject, theirs, theirs, subject],
      [theirs, subject, subject, theirs],
    ])
      await changeMembers(report, members);
  },
};

async function changeMembers(report: SuiteReport, members: readonly ServerKind[]): Promise<void> {
  const name = members.join(', ');
  const ensemble = await startEnsemble({
    members,
    tickTimeMs: 500,
    label: 'member-changes',
    config: { reconfigEnabled: 'true', skipACL: 'yes', maxClientCnxns: '0', preAllocSize: '1024' },
  });
  const ports = ensemble.members.map(({ server }) => server.port);
  const options = { ports, apachePorts: ports, sessionTimeoutMs: 20_000, silenceMs: 3_000 };
  const load = new EnsembleLoad({ ...options, root: '/load', clients: 6, registers: 5 });
  const lines = readServerLines(ensemble);
  const change = (what: string, request: (leader: EnsembleMember) => RawReconfig): Promise<void> =>
    report.check(`${name}: ${what}`, async () => {
      await load.acknowledge(WRITES);
      await reconfigure(ensemble, request(await ensemble.untilLed()));
      await load.acknowledge(WRITES);
      await ensemble.untilLed();
    });
  try {
    await load.begin();
    let gone = 0;
    await change('the leader leaves', ({ sid }) => {
      gone = sid;
      return { leaving: `${sid}` };
    });
    await change('it joins again', () => ({ joining: `${lines.get(gone)}:participant;${ports[gone - 1]}` }));
    await change('the leader becomes an observer', ({ sid }) => {
      gone = sid;
      return { joining: `${lines.get(sid)}:observer;${ports[sid - 1]}` };
    });
    await change('it votes again', () => ({ joining: `${lines.get(gone)}:participant;${ports[gone - 1]}` }));
    await report.check(`${name}: the leader is killed afterwards`, async () => {
      const leader = await ensemble.untilLed();
      await leader.server.kill();
      await load.acknowledge(WRITES);
      leader.server.launch();
      await ensemble.untilServing();
    });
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

/** Retries a `reconfig` until it has taken effect. It may change the leader, in which case the reply can be lost. */
async function reconfigure(ensemble: Ensemble, request: RawReconfig): Promise<void> {
  const started = performance.now();
  const version = (): Promise<string> => until('the leader has a configuration', () => versionAt(ensemble));
  const before = await version();
  let answer = 'no answer';
  while (performance.now() - started < APPLIED_MS) {
    const leader = await ensemble.untilLed();
    const session = await RawSession.open(leader.server.port, 10_000, undefined, 5_000).catch(
      () => undefined,
    );
    const reply = await session?.reconfig(request);
    session?.abandon();
    answer = reply === undefined ? 'disconnected' : `error ${reply.error}`;
    if (reply?.error === 0 || (await version()) !== before) return;
  }
  throw new Error(`${JSON.stringify(request)}: ${answer}; ${await ensemble.describe()}`);
}

/** Returns the version of the configuration that the leader has; undefined if the leader does not answer. */
async function versionAt(ensemble: Ensemble): Promise<string | undefined> {
  const { server } = await ensemble.untilLed();
  const session = await RawSession.open(server.port, 10_000, undefined, 5_000).catch(() => undefined);
  const reply = await session?.read('/zookeeper/config');
  session?.abandon();
  return reply?.error === 0 ? /version=(.*)$/.exec(parseRead(reply).data)?.[1] : undefined;
}

/** Returns the line of each server without its role, such as `server.3=127.0.0.1:quorumPort:electionPort`. */
function readServerLines(ensemble: Ensemble): Map<number, string> {
  const { dir } = ensemble.member(1).server;
  const main = readFileSync(join(dir, 'zoo.cfg'), 'utf8');
  const moved = /^dynamicConfigFile=(.*)$/m.exec(main)?.[1];
  const text = moved === undefined ? main : readFileSync(moved, 'utf8');
  return new Map(
    [...text.matchAll(/^(server\.(\d)=[^:]+:\d+:\d+)/gm)].map((line) => [Number(line[2]), line[1]!]),
  );
}
