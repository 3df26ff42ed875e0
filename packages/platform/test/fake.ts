import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';

export type System = 'darwin' | 'win32';
export const SYSTEMS: readonly System[] = ['darwin', 'win32'];

const FAKE = fileURLToPath(new URL('fake-system.cjs', import.meta.url));
/** Length of a Mac's temporary folder, /var/folders/XX/…/T. */
const TEMPORARY_LENGTH = 48;

/** Fakes a system in this thread until the test ends. */
export function fake(system: System): void {
  onTestFinished(createRequire(import.meta.url)(FAKE).fakeSystem(system));
}

/** Creates a folder whose path is as long as a Mac's temporary folder. It is deleted when the test ends. */
export function longFolder(): string {
  const folder = mkdtempSync('/tmp/vivarium-system-'.padEnd(TEMPORARY_LENGTH - 'random'.length, 'x'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Returns the environment in which a process, its threads and its children see a faked system. */
export function environmentOf(system: System): NodeJS.ProcessEnv & { TMPDIR: string } {
  const preload = `--require ${JSON.stringify(FAKE)}`;
  return { ...process.env, NODE_OPTIONS: preload, FAKE_SYSTEM: system, TMPDIR: longFolder() };
}
