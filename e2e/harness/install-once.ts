import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from './children.ts';

const CACHE = fileURLToPath(new URL('../../.cache', import.meta.url));
const UNLESS_DONE = 'test -e "$0" || { "$@" && touch "$0"; }';

/**
 * Runs the command that fills `.cache/NAME`, unless it has succeeded before, and returns that folder. Processes take
 * turns, so that none uses or replaces a folder that another is still filling.
 */
export async function installOnce(name: string, command: (folder: string) => string[]): Promise<string> {
  const folder = join(CACHE, name);
  const marker = join(folder, '.installed');
  if (existsSync(marker)) return folder;
  mkdirSync(CACHE, { recursive: true });
  const args = ['--close', CACHE, 'sh', '-c', UNLESS_DONE, marker, ...command(folder)];
  const { code, stderr } = await run('flock', args, { timeoutMs: 600_000 });
  if (code !== 0) throw new Error(`${name} could not be installed: ${stderr}`);
  return folder;
}
