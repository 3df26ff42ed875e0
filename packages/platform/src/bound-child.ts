import { type ChildProcessByStdio, spawn, spawnSync } from 'node:child_process';
import type { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import { nullIfSystemError } from './expected-errors.ts';
import { KILL_TREE, removeAtExit } from './reaper.ts';
import { isWindows } from './system.ts';

export interface BoundChild {
  readonly child: ChildProcessByStdio<null, Readable, Readable>;
  stop(): void;
}

/**
 * Starts a program without a shell. It does not keep this process running, and ends with it, even after SIGKILL.
 *
 * @param usesTerminal whether it may prompt in the terminal; otherwise it leads a process group, which ends as a whole
 */
export function spawnBound(file: string, args: readonly string[], usesTerminal = false): BoundChild {
  const detached = !usesTerminal && !isWindows();
  const child = spawn(file, args, {
    stdio: ['ignore', 'pipe', 'pipe'],
    detached,
    windowsHide: !usesTerminal,
  });
  if (child.pid === undefined) return { child, stop: () => undefined };
  for (const handle of [child, child.stdout as Socket, child.stderr as Socket]) handle.unref();
  const id = detached ? -child.pid : child.pid;
  child.once('exit', removeAtExit(id));
  return {
    child,
    stop() {
      if (child.exitCode === null && child.signalCode === null) terminate(id);
    },
  };
}

/** @param id negative for a process group */
function terminate(id: number): void {
  try {
    const hasKilledTree =
      id > 0 && !isWindows() && !spawnSync('/bin/sh', ['-c', KILL_TREE, String(id)]).error;
    if (!hasKilledTree) process.kill(id);
  } catch (error) {
    nullIfSystemError(error);
  }
}
