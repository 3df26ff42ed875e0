import { readFile, readlink } from 'node:fs/promises';
import { hostname } from 'node:os';

/**
 * Returns an id of this process's pid namespace, because containers on one machine can use the same pids. The id
 * changes when the machine reboots.
 */
export async function processSpace(): Promise<string> {
  const boot = await readFile('/proc/sys/kernel/random/boot_id', 'utf8').catch(() => hostname());
  const namespace = await readlink('/proc/self/ns/pid').catch(() => '');
  return `${boot.trim()} ${namespace}`.trim();
}

/**
 * Returns when a process started, in kernel ticks since boot. This tells apart two processes with the same pid, because
 * a pid is not reused within one tick. Returns null if there is no such process, or no `/proc`.
 */
export async function processStart(pid: number): Promise<string | null> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => null);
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
