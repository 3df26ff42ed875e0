import { execFileSync, spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { readFile, readlink } from 'node:fs/promises';
import { hostname } from 'node:os';
import { MISSING, nullIf } from './expected-errors.ts';
import { isLinux, isMac, isWindows, windowsProgram } from './system.ts';

/**
 * Returns the signals that ask a process to stop. Windows sends SIGBREAK for Ctrl+Break, and SIGHUP when the console
 * window is closed.
 */
export function stopSignals(): readonly NodeJS.Signals[] {
  return isWindows() ? ['SIGINT', 'SIGTERM', 'SIGBREAK', 'SIGHUP'] : ['SIGINT', 'SIGTERM'];
}

/** Calls `listener` when this process is asked to stop. Returns a function that removes the listener. */
export function onStopSignal(listener: () => void): () => void {
  const stop = (): void => listener();
  for (const signal of stopSignals()) process.once(signal, stop);
  return () => {
    for (const signal of stopSignals()) process.off(signal, stop);
  };
}

/** Ends this process as `signal` does without a listener. Windows cannot send SIGHUP or SIGBREAK. */
export function endBySignal(signal: NodeJS.Signals): void {
  process.kill(process.pid, isWindows() ? 'SIGTERM' : signal);
}

/** Opens a URL in the user's browser. Calls `failed` if the program that opens URLs is missing or fails. */
export function openPage(url: string, failed: (program: string) => void): void {
  // Not `start`, which needs a shell that would interpret & and % in the URL.
  const [program, ...args]: [string, ...string[]] = isWindows()
    ? [windowsProgram('rundll32'), 'url.dll,FileProtocolHandler']
    : [isMac() ? 'open' : 'xdg-open'];
  const child = spawn(program, [...args, url], { stdio: 'ignore', detached: true });
  child.once('error', () => failed(program));
  child.once('exit', (code) => {
    if (code !== 0 && code !== null) failed(program);
  });
  child.unref();
}

/** Handles an entry of `/proc` that is absent or hidden. A passing error such as EMFILE must not look like that. */
const nullIfNotShown = nullIf(...MISSING, 'ESRCH', 'EACCES', 'EPERM', 'EINVAL');

/**
 * Returns an id of this process's pid namespace, because containers on one machine can use the same pids. The id
 * changes when the machine reboots.
 */
export async function processSpace(): Promise<string> {
  const boot =
    (await readFile('/proc/sys/kernel/random/boot_id', 'utf8').catch(nullIfNotShown)) ?? hostname();
  const namespace = (await readlink('/proc/self/ns/pid').catch(nullIfNotShown)) ?? '';
  return `${boot.trim()} ${namespace}`.trim();
}

/**
 * Returns when a process started, in kernel ticks since boot. This tells apart two processes with the same pid, because
 * a pid is not reused within one tick. Returns null if there is no such process, or no `/proc`.
 */
export async function processStart(pid: number): Promise<string | null> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(nullIfNotShown);
  // The second field is the program's name in brackets, which may itself contain spaces and brackets.
  const fields = stat?.slice(stat.lastIndexOf(')') + 2).split(' ');
  // An ended process remains as a zombie until its parent reads its exit code.
  return fields === undefined || fields[0] === 'Z' ? null : (fields[19] ?? null);
}

/** Whether a process of this machine has this id. */
export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM means that the process exists but belongs to another user.
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** Whether a process has ended and only waits for its parent, which in a container may never collect it. Linux only. */
export function isZombie(pid: number): boolean {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    // The state is that of the main thread. Ports and files stay open until the last thread has ended.
    return /^State:\s+Z/m.test(status) && /^Threads:\s+[01]$/m.test(status);
  } catch {
    return false;
  }
}

/** Returns the command line of a process; null if it cannot be read, as on Windows. */
export function commandLineOf(pid: number): string | null {
  if (isWindows()) return null;
  try {
    if (isLinux()) return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
    return execFileSync('ps', ['-ww', '-o', 'command=', '-p', `${pid}`], { encoding: 'utf8', stdio: 'pipe' });
  } catch {
    return null;
  }
}

/** Returns the number of files and sockets that this process has open; -1 if the system does not provide it. */
export function openFileDescriptors(): number {
  try {
    return readdirSync(isMac() ? '/dev/fd' : '/proc/self/fd').length;
  } catch {
    return -1;
  }
}

/** Returns the limit of `openFileDescriptors`; -1 if there is none, or if the system does not provide it. */
export function fileDescriptorLimit(): number {
  try {
    const limit = /^Max open files\s+(\S+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1];
    return limit === undefined || limit === 'unlimited' ? -1 : Number(limit);
  } catch {
    return -1;
  }
}
