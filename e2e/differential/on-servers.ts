import { freshDirectory, type ServerKind, startServer } from '../harness/index.ts';
import { digestId } from './bodies.ts';
import { type DifferentialResult, differential } from './differential.ts';
import type { Outcome } from './step.ts';

const SUPER = 'root:root';
/**
 * Interval between checks for empty containers, ms. It is set to one day so that the check never runs. Otherwise the
 * check could delete a container between any two test steps.
 */
const SWEEP_MS = '86400000';
/** Extra zoo.cfg settings for both Apache's server and the server under test, on top of the harness defaults. */
const CONFIG = {
  extendedTypesEnabled: 'true',
  enforceQuota: 'true',
  'DigestAuthenticationProvider.superDigest': digestId(SUPER),
  'znode.container.checkIntervalMs': SWEEP_MS,
  maxClientCnxns: '0',
};

export interface RunOptions {
  readonly seed: number;
  readonly ops: number;
  readonly subject: ServerKind;
  readonly maxDifferences: number;
  readonly progress: (done: number, differences: number) => void;
  readonly log: (text: string, outcome: Outcome) => void;
}

/** Starts a fresh Apache server and a fresh server under test, and runs one script on both. */
export async function differentialOnServers(options: RunOptions): Promise<DifferentialResult> {
  // Apache reads this setting as a system property without the `zookeeper.` prefix, so zoo.cfg cannot set it.
  const env = { JDK_JAVA_OPTIONS: `-Dznode.container.checkIntervalMs=${SWEEP_MS}` };
  const [reference, subject] = await Promise.all([
    startServer({ kind: 'apache', config: CONFIG, dir: freshDirectory('reference'), env }),
    startServer({ kind: options.subject, config: CONFIG, dir: freshDirectory('subject'), env }),
  ]);
  try {
    return await differential({
      ...options,
      referencePort: reference.port,
      subjectPort: subject.port,
      superCredentials: SUPER,
    });
  } finally {
    await Promise.all([reference.stop(), subject.stop()]);
  }
}
