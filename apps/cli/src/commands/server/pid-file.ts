import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { commandLineOf, isRunning, isZombie } from '@vivarium/platform';

/** Matches the command line of our server and of Apache's, whose script writes the same pid file. */
const SERVER_COMMAND =
  / (?:start-foreground|org\.apache\.zookeeper\.server\.(?:quorum\.QuorumPeer|ZooKeeperServer)Main)\s/;

/** Returns the pid in a pid file; null if that process is not running. The pid may have been reused: see `isServer`. */
export function runningProcess(pidFile: string): number | null {
  if (!existsSync(pidFile) || !statSync(pidFile).isFile()) return null;
  const pid = Number(readFileSync(pidFile, 'utf8').trim());
  return Number.isInteger(pid) && pid > 0 && !hasEnded(pid) ? pid : null;
}

export function writePidFile(pidFile: string, pid: number): void {
  mkdirSync(dirname(pidFile), { recursive: true, mode: 0o700 });
  writeFileSync(pidFile, String(pid));
}

export function removePidFile(pidFile: string): void {
  rmSync(pidFile, { force: true });
}

/** Whether a process is a ZooKeeper server. Returns true if its command line cannot be read. */
export function isServer(pid: number): boolean {
  const commandLine = commandLineOf(pid);
  return commandLine === null || SERVER_COMMAND.test(commandLine);
}

export function hasEnded(pid: number): boolean {
  return !isRunning(pid) || isZombie(pid);
}
