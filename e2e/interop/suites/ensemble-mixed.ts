import {
  Conversation,
  type Ensemble,
  EnsembleLoad,
  expectConsistent,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  type ServerKind,
  startEnsemble,
} from '../../harness/index.ts';
import { isRelease } from '../form.ts';
import { compileJava } from '../java-programs.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { subject } from '../subject.ts';
import { expireEphemeral } from './ensemble-expiry.ts';
import { rejoin } from './ensemble-joins.ts';
import { newComplaints, partings, tallyComplaints } from './ensemble-logs.ts';
import { pipelineSyncs } from './ensemble-pipelines.ts';
import { compareTrees, tell } from './ensemble-trees.ts';

interface Scenario {
  readonly name: string;
  /** The kind of server for each voter, in order of sid. The last voter wins the first election. */
  readonly voters: readonly ServerKind[];
  readonly observers: readonly ServerKind[];
}

const theirs: ServerKind = NEWEST_KIND;
const ours: ServerKind = subject;

/** Baseline with only Apache's members. Errors that are logged in this scenario are ignored in the mixed scenarios. */
const reference: Scenario = { name: '3 theirs', voters: [theirs, theirs, theirs], observers: [theirs] };

const shortScenario: Scenario = {
  name: 'ours leads both kinds, theirs observes',
  voters: [theirs, ours, ours],
  observers: [theirs],
};

const releaseScenarios: readonly Scenario[] = [
  { name: '3 theirs, ours observes', voters: [theirs, theirs, theirs], observers: [ours] },
  { name: '2 theirs and 1 ours, theirs leads', voters: [theirs, ours, theirs], observers: [] },
  { name: '2 theirs and 1 ours, ours leads', voters: [theirs, theirs, ours], observers: [theirs] },
  { name: '1 theirs and 2 ours, theirs leads', voters: [ours, ours, theirs], observers: [ours] },
  { name: '1 theirs and 2 ours, ours leads', voters: [theirs, ours, ours], observers: [] },
  { name: '3 ours, theirs observes', voters: [ours, ours, ours], observers: [theirs] },
];

const leaderKills = isRelease ? 20 : 1;

/** Runs our members and Apache's in one ensemble, in several combinations, with either kind as the leader. */
export const mixedEnsemblesSuite: Suite = { name: 'mixed ensembles', tag: 'ci', run: mixAll };

async function mixAll(report: SuiteReport): Promise<void> {
  await installApacheVersion(NEWEST_APACHE);
  const program = await compileJava('EnsembleScript');
  if (!isRelease) {
    const complaints = await new Mix(program, report, shortScenario).run();
    for (const kind of complaints.keys())
      if (kind.startsWith('digest:')) report.fail("Apache's digests match", kind);
    return;
  }
  const usual = await new Mix(program, report, reference).run();
  for (const scenario of releaseScenarios) {
    const fresh = newComplaints(usual, await new Mix(program, report, scenario).run());
    const check = `${scenario.name}: Apache's logs complain of nothing that its own ensemble does not show`;
    if (fresh.length === 0) report.pass();
    else report.fail(check, fresh.join('\n'));
  }
}

/** Runs all checks of this suite on one ensemble. */
class Mix {
  readonly #program: readonly string[];
  readonly #report: SuiteReport;
  readonly #scenario: Scenario;

  constructor(program: readonly string[], report: SuiteReport, scenario: Scenario) {
    this.#program = program;
    this.#report = report;
    this.#scenario = scenario;
  }

  /** Runs the checks and resolves with the errors that Apache's members logged, counted by kind. */
  async run(): Promise<Map<string, number>> {
    const { name, voters, observers } = this.#scenario;
    const started = performance.now();
    const complaints = new Map<string, number>();
    await this.#report.check(`${name}: from start to end`, async () => {
      const ensemble = await startEnsemble({
        members: voters,
        observers,
        tickTimeMs: 500,
        label: `mixed-${voters.map((kind) => kind[0]).join('')}`,
        config: { ...config },
      });
      const leader = ensemble.member(voters.length);
      const apacheLeader = leader.kind === theirs ? [leader.server.address] : [];
      const client = new Conversation('java', [...this.#program, ...apacheLeader]);
      try {
        await this.#script(ensemble, client);
      } finally {
        const logs = ensemble.members.flatMap(({ kind, server }) => (kind === theirs ? server.logs() : []));
        tallyComplaints(logs, complaints);
        await client.kill();
        await ensemble.end();
      }
    });
    this.#report.note(`${name}: ${((performance.now() - started) / 1000).toFixed(1)} s`);
    return complaints;
  }

  async #script(ensemble: Ensemble, client: Conversation): Promise<void> {
    const { name, voters } = this.#scenario;
    const check = (what: string, body: () => Promise<void>): Promise<void> =>
      this.#report.check(`${name}: ${what}`, body);
    await check('the voter with the largest sid leads', async () => {
      const leader = await ensemble.untilLed();
      if (leader.sid !== voters.length) throw new Error(await ensemble.describe());
    });
    const apaches = ensemble.members.filter(({ kind }) => kind === theirs).map(({ server }) => server);
    const before = apaches.map((server) => server.logs().length);
    await check('writes through every member', () => tell(client, `writes /writes ${ensemble.address}`));
    await check('watches', () => tell(client, `watches /watches ${ensemble.address}`));
    await check('a session moves', () => tell(client, `moves /moves ${ensemble.address}`));
    await check('600 nodes through all', () => tell(client, `bulk /bulk 600 ${ensemble.address}`));
    await check('writes and syncs pipelined through all', () => pipelineSyncs(ensemble, '/pipeline'));
    await check('an ephemeral goes with its session', () => expireEphemeral(ensemble, '/expiring'));
    await check('equal trees', () =>
      compareTrees(this.#report, `${name}, after the script`, ensemble, client),
    );
    await check('no member leaves while none is killed', async () => {
      const left = apaches.flatMap((server, index) => partings(server.logs().slice(before[index])));
      if (left.length > 0) throw new Error(left.join('\n'));
    });
    await rejoin(this.#report, name, ensemble, client);
    // Fail here if an earlier check left members down; otherwise each later check would wait for them.
    await ensemble.untilServing();
    await check('equal trees after rejoining', () =>
      compareTrees(this.#report, `${name}, rejoined`, ensemble, client),
    );
    await check('leader killed under load', () => this.#killLeaders(ensemble));
    await check('equal trees after the kills', () =>
      compareTrees(this.#report, `${name}, after the kills`, ensemble, client),
    );
  }

  async #killLeaders(ensemble: Ensemble): Promise<void> {
    const ports = ensemble.members.map((member) => member.server.port);
    const apachePorts = ensemble.members
      .filter(({ kind }) => kind === theirs)
      .map(({ server }) => server.port);
    const load = new EnsembleLoad({
      ports,
      apachePorts,
      sessionTimeoutMs: 20_000,
      silenceMs: 3_000,
      root: '/load',
      clients: 8,
      registers: 5,
    });
    await load.begin();
    const failoversMs: number[] = [];
    try {
      for (let kill = 0; kill < leaderKills; kill += 1) {
        await load.acknowledge(100);
        const leader = await ensemble.untilLed();
        const killedMs = performance.now();
        await leader.server.kill();
        await ensemble.untilLed();
        await load.acknowledge(1);
        failoversMs.push(Math.round(performance.now() - killedMs));
        leader.server.launch();
        await leader.untilServing();
      }
      await load.acknowledge(100);
    } finally {
      await load.end();
    }
    await ensemble.untilServing();
    await load.readAll(ports);
    this.#report.note(
      `${this.#scenario.name}: ${leaderKills} leaders killed, ${load.history.acknowledged} writes acknowledged; ` +
        `until the next leader acknowledged one: ${failoversMs.join(', ')} ms`,
    );
    expectConsistent(load.history);
  }
}

const config: Readonly<Record<string, string>> = {
  preAllocSize: '1024',
  extendedTypesEnabled: 'true',
  maxClientCnxns: '0',
  // The super user's password is "test".
  'DigestAuthenticationProvider.superDigest': 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=',
};
