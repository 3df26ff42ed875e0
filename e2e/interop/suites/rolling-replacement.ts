import {
  type Ensemble,
  EnsembleLoad,
  type EnsembleMember,
  expectConsistent,
  installApacheVersion,
  NEWEST_APACHE,
  type ServerKind,
  startEnsemble,
} from '../../harness/index.ts';
import { isRelease } from '../form.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { subject } from '../subject.ts';

/** Number of writes to wait for between two steps, so that every step happens under load. */
const WRITES = 100;
/** Session timeout. It is also the longest acceptable outage, because a longer outage would expire the sessions. */
const SESSION_TIMEOUT_MS = isRelease ? 10_000 : 20_000;
const rounds = isRelease ? 5 : 1;

/** Version and settings of the Apache ensemble whose members are replaced. */
interface Host {
  readonly version: string;
  readonly config: Readonly<Record<string, string>>;
}

/** Apache with dynamic reconfiguration, whose members exchange a configuration version when they connect. */
const DYNAMIC: Host = {
  version: NEWEST_APACHE,
  config: { reconfigEnabled: 'true', standaloneEnabled: 'false' },
};
/**
 * Apache 3.4, whose members send no configuration version when they connect to a leader. A new 3.4 member writes a log
 * but no snapshot. Later releases accept such a data directory only with `snapshot.trust.empty`.
 */
const OLD: Host = { version: '3.4.14', config: { 'snapshot.trust.empty': 'true' } };

/**
 * Replaces the members of an Apache ensemble with ours and back, one at a time and under load, and kills the leader
 * after each replacement. As a baseline, `--release` repeats the steps with Apache members as the replacements.
 */
export const rollingReplacementSuite: Suite = {
  name: 'rolling replacement',
  tag: 'release',
  run: (report) => replaceAll(report, DYNAMIC),
};

export const oldMembersSuite: Suite = {
  name: 'rolling replacement 3.4',
  tag: 'release',
  run: (report) => replaceAll(report, OLD),
};

async function replaceAll(report: SuiteReport, host: Host): Promise<void> {
  await installApacheVersion(host.version);
  const oursMs = await replaceAndReturn(report, host, subject);
  // Require an outage shorter than the session timeout only in the run with our members. On a busy machine, even an
  // ensemble of only Apache 3.4 members can exceed the timeout.
  if (oursMs < SESSION_TIMEOUT_MS) report.pass();
  else report.fail(`${subject}: no outage ends sessions`, `no write was acknowledged for ${oursMs} ms`);
  if (!isRelease) return;
  const usualMs = await replaceAndReturn(report, host, `apache-${host.version}`);
  // Report both outages but do not compare them, because random delays in the elections decide which is longer.
  // Failover times are compared by the benchmark instead.
  report.note(
    `longest time without an acknowledged write: ${oursMs} ms, Apache's members alone: ${usualMs} ms`,
  );
}

/**
 * Replaces each member with a server of the kind `guest`, and then with Apache again. Returns the longest gap between
 * acknowledged writes, in ms.
 */
async function replaceAndReturn(report: SuiteReport, host: Host, guest: ServerKind): Promise<number> {
  const theirs: ServerKind = `apache-${host.version}`;
  const ensemble = await startEnsemble({
    members: [theirs, theirs, theirs],
    tickTimeMs: 500,
    label: `rolling-${guest}`,
    config: { maxClientCnxns: '0', preAllocSize: '1024', ...host.config },
  });
  const ports = ensemble.members.map(({ server }) => server.port);
  const options = { ports, apachePorts: ports, sessionTimeoutMs: SESSION_TIMEOUT_MS, silenceMs: 3_000 };
  const load = new EnsembleLoad({ ...options, root: '/load', clients: 8, registers: 5 });
  try {
    await load.begin();
    for (let round = 0; round < rounds; round += 1) {
      for (const kind of [guest, theirs]) {
        for (const member of ensemble.members)
          await report.check(`${guest}: member ${member.sid} becomes ${kind}`, () =>
            replace(ensemble, load, member, kind),
          );
      }
    }
    await load.end();
    await load.readAll(ports);
    await report.check(`${guest}: no acknowledged write is lost`, async () => expectConsistent(load.history));
    const gapsMs = load.history.gapsMs().slice(0, 12).map(Math.round);
    report.note(
      `${guest}: ${load.history.acknowledged} writes acknowledged; longest gaps ${gapsMs.join(', ')} ms`,
    );
    return gapsMs[0] ?? 0;
  } finally {
    await load.end(0);
    await ensemble.end();
  }
}

async function replace(
  ensemble: Ensemble,
  load: EnsembleLoad,
  member: EnsembleMember,
  kind: ServerKind,
): Promise<void> {
  await load.acknowledge(WRITES);
  await member.server.stop();
  member.server.become(kind);
  member.server.launch();
  await member.untilServing();
  await load.acknowledge(WRITES);
  const leader = await ensemble.untilLed();
  await leader.server.kill();
  await load.acknowledge(WRITES);
  leader.server.launch();
  await ensemble.untilServing();
}
