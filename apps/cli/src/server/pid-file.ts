import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { commandLineOf, isRunning } from '@vivarium/platform';

/**
 * Returns the pid in a pid file. Returns null if that process is not running or is not a Vivarium server, because the
 * pid may have been reused.
 */
export function runningProcess(pidFile: string): number | null {
  if (!existsSync(pidFile) || !statSync(pidFile).isFile()) return null;
  const pid = Number(readFileSync(pidFile, 'utf8').trim());
  if (!Number.isInteger(pid) || pid <= 0 || !isRunning(pid)) return null;
  return isServer(pid) ? pid : null;
}

export function writePidFile(pidFile: string, pid: number): void {
  mkdirSync(dirname(pidFile), { recursive: true });
  writeFileSync(pidFile, String(pid));
}

export function removePidFile(pidFile: string): void {
  rmSync(pidFile, { force: true });
}

/** Whether a process is a Vivarium server. Returns true if its command line cannot be read. */
function isServer(pid: number): boolean {
  const commandLine = commandLineOf(pid) ?? '';
  return commandLine === '' || commandLine.includes('start-foreground');
}
