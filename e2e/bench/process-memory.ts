import { readFileSync } from 'node:fs';

/** Returns the resident memory of a process in KiB, from /proc. The field `VmHWM` is its peak. */
export function residentKiB(pid: number | undefined, field: 'VmRSS' | 'VmHWM' = 'VmRSS'): number {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  const found = new RegExp(`^${field}:\\s+(\\d+) kB$`, 'm').exec(status);
  if (found === null) throw new Error(`no ${field} of process ${pid}`);
  return Number(found[1]);
}
