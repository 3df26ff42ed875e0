import assert from 'node:assert/strict';
import { run } from '../../harness/index.ts';
import type { Readings } from '../bulk/other-client.ts';
import { MEMORY, TIME } from '../bulk/results.ts';
import { launcherOf } from '../watching/dashboard.ts';
import { COPY, NEEDLE, ROOT, SINGLE } from './shapes.ts';
import { CPU, type Scene, type Way } from './task.ts';

const FILE = 'export.jsonl';
const PATIENCE_MS = 600_000;
const PRINTS_USAGE = `data:text/javascript,process.on('exit',()=>console.error('usage',JSON.stringify(process.resourceUsage())))`;

export async function command(
  { checkout, dir }: Pick<Scene, 'checkout' | 'dir'>,
  args: readonly string[],
  prints: RegExp,
): Promise<Readings> {
  const all = ['--import', PRINTS_USAGE, ...launcherOf(checkout), ...args];
  const { code, stdout, stderr, durationMs } = await run(process.execPath, all, {
    cwd: dir,
    timeoutMs: PATIENCE_MS,
  });
  assert.equal(code, 0, stderr);
  assert.match(stdout, prints);
  const usage: NodeJS.ResourceUsage = JSON.parse(/^usage (.*)$/m.exec(stderr)?.[1] ?? '');
  const cpuMicros = usage.userCPUTime + usage.systemCPUTime;
  return { [TIME]: durationMs / 1_000, [CPU]: cpuMicros / 1e6, [MEMORY]: usage.maxRSS / 1_024 };
}

const shell =
  (prints: RegExp, ...args: string[]) =>
  (scene: Scene) =>
    command(scene, ['cli', '-server', scene.address, ...args], prints);
const connected =
  (prints: RegExp, ...args: string[]) =>
  (scene: Scene) =>
    command(scene, [...args, '--connect', scene.address, '--admin-port', '0'], prints);

/** Runs each task as a whole process. */
export const commands: Way = {
  read: shell(new RegExp(NEEDLE), 'get', SINGLE),
  write: shell(/dataVersion/, 'set', '-s', SINGLE, NEEDLE),
  search: shell(new RegExp(SINGLE), 'grep', '-l', NEEDLE),
  export: connected(new RegExp(FILE), 'export', ROOT, '--to', FILE),
  backup: connected(/verified/, 'backup', '--source', 'walk', '--to', 'backups', '--json'),
  import: connected(/undo/i, 'import', FILE, '--target', COPY, '--write'),
  compare: connected(/./, 'import', FILE, '--target', COPY, '--check'),
};
