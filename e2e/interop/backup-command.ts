import { strict as assert } from 'node:assert';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import type { BackupView } from '@vivarium/contract';
import { run, spawnGroup, vivariumCommand } from '../harness/index.ts';

const TIMEOUT_MS = 600_000;

export interface Ended {
  readonly code: number | null;
  readonly stderr: string;
  readonly backup: BackupView | null;
  readonly backups: readonly BackupView[];
  readonly deleted: readonly string[];
  readonly error: string | null;
}

/** An unrelated server may listen on the default port of the AdminServer, so it is never asked. */
function argumentsOf(args: readonly string[]): string[] {
  const noAdmin = args.includes('--connect') && !args.includes('--admin-port') ? ['--admin-port', '0'] : [];
  return [...vivariumCommand.args, 'backup', '--json', ...noAdmin, ...args];
}

/** Runs `vivarium backup --json`. */
export async function backup(...args: readonly string[]): Promise<Ended> {
  const { code, stdout, stderr } = await run(vivariumCommand.file, argumentsOf(args), {
    timeoutMs: TIMEOUT_MS,
  });
  assert.notEqual(stdout, '', stderr);
  return { code, stderr, ...JSON.parse(stdout) };
}

/** Runs `vivarium backup`, and expects a verified backup. */
export async function verified(...args: readonly string[]): Promise<BackupView> {
  const { code, stderr, backup: made } = await backup(...args);
  assert.deepEqual([code, made?.state], [0, 'verified'], stderr);
  return made as BackupView;
}

/** Starts `vivarium backup`, and kills it with SIGKILL once `isDue` says so. */
export async function killedWhen(
  isDue: () => boolean | Promise<boolean>,
  ...args: readonly string[]
): Promise<void> {
  const child = spawnGroup(vivariumCommand.file, argumentsOf(args), { stdio: 'ignore' });
  const ended = once(child, 'exit');
  const endMs = performance.now() + TIMEOUT_MS;
  while (child.exitCode === null && performance.now() < endMs && !(await isDue())) await delay(2);
  child.kill('SIGKILL');
  assert.deepEqual(await ended, [null, 'SIGKILL'], 'the backup ended before it could be killed');
}
