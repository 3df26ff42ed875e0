import { DEMO_WRITES_PER_SECOND_MAX } from '@vivarium/contract';
import { Demo, demoProgram, EnsembleStage, largeProgram, WriteBudget } from '@vivarium/scenarios';

/** The demo's write rate is limited. This many writes per second are reserved for deleting expired sessions' nodes. */
const WRITES_SPARED = 1;
/** Long enough that the demo's clients keep their sessions on a busy machine, ms. */
const SESSION_TIMEOUT_MS = 12_000;

/** Creates the demo with all its clients off, and a stage that shares its write rate but ignores its pause. */
export function createDemo(
  connectString: string,
  wallMs: () => number,
  onChange: () => void,
): { demo: Demo; stage: EnsembleStage } {
  const budget = new WriteBudget(
    DEMO_WRITES_PER_SECOND_MAX - WRITES_SPARED,
    () => performance.now(),
    (ms, call) => setTimeout(call, ms),
  );
  const shared = { connectString, budget, random: Math.random, wallMs };
  const stage = new EnsembleStage({ ...shared, evenPaused: true });
  const demo = new Demo({
    stage: new EnsembleStage({ ...shared, sessionTimeoutMs: SESSION_TIMEOUT_MS }),
    sweeping: stage,
    budget,
    program: [...demoProgram(), ...largeProgram()],
    onChange,
  });
  return { demo, stage };
}
