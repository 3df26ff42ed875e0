import { EnsembleStage, perform, SCENARIOS, type ScenarioName, WriteBudget } from '@vivarium/scenarios';
import { type Ensemble, type ServerKind, startEnsemble } from '../../harness/index.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { reference, subject } from '../subject.ts';

/** Runs every scenario on three Apache members and on three of ours, and kills a member in the middle of each. */
export const recipesScenariosSuite: Suite = { name: 'recipes-scenarios', tag: 'release', run };

/** The timeout is longer than an election on a busy machine, so that only killed clients lose their session. */
const SESSION_TIMEOUT_MS = 20_000;
const RUN_DEADLINE_MS = 180_000;

async function run(report: SuiteReport): Promise<void> {
  // Run both at once, because the scenarios mostly wait for sessions to expire.
  await Promise.all([...new Set<ServerKind>([reference, subject])].map((kind) => runOn(report, kind)));
}

async function runOn(report: SuiteReport, kind: ServerKind): Promise<void> {
  const label = `scenarios-${kind}`;
  const ensemble = await startEnsemble({ members: [kind, kind, kind], label });
  try {
    const names = Object.keys(SCENARIOS) as ScenarioName[];
    for (const [at, name] of names.entries()) {
      // Alternate between killing the leader and a follower.
      const isLeader = at % 2 === 0;
      const whom = isLeader ? 'the leader' : 'a follower';
      await report.check(`${name} on three of ${kind}, ${whom} killed`, () =>
        runScenario(ensemble, name, isLeader),
      );
    }
  } finally {
    await ensemble.end();
  }
}

async function runScenario(ensemble: Ensemble, name: ScenarioName, isLeader: boolean): Promise<void> {
  await ensemble.untilServing();
  const leader = await ensemble.untilLed();
  const victim = isLeader ? leader : ensemble.members.find((member) => member !== leader);
  if (victim === undefined) throw new Error('there is nobody to kill');
  const stage = new EnsembleStage({
    connectString: ensemble.address,
    sessionTimeoutMs: SESSION_TIMEOUT_MS,
    budget: new WriteBudget(
      1_000_000,
      () => performance.now(),
      (ms, call) => setTimeout(call, ms),
    ),
    random: Math.random,
    wallMs: Date.now,
  });
  let isKilled = false;
  const disturb = async () => {
    await victim.server.kill();
    isKilled = true;
  };
  try {
    await perform(name, `/${name}`, { stage, signal: AbortSignal.timeout(RUN_DEADLINE_MS), disturb });
    if (!isKilled) throw new Error('the scenario was over before a member was killed');
  } finally {
    if (isKilled) victim.server.launch();
  }
}
