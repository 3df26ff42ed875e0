import fs from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';

/**
 * Simulates a full disk for one directory: writes to files there fail with ENOSPC, and the free space is reported as 0.
 * `space()` frees the disk again; `vi.restoreAllMocks()` ends the simulation.
 */
export function fillDisk(directory: string): { readonly space: () => void } {
  const { write, statfsSync } = fs;
  let isFull = true;
  const isHere = (fd: number): boolean => {
    const { ino } = fs.fstatSync(fd);
    const names = fs.readdirSync(directory, { recursive: true, encoding: 'utf8' });
    return names.some((name) => fs.statSync(join(directory, name), { throwIfNoEntry: false })?.ino === ino);
  };
  vi.spyOn(fs, 'write').mockImplementation(((fd: number, ...rest: unknown[]) => {
    if (!isFull || !isHere(fd)) return Reflect.apply(write, fs, [fd, ...rest]);
    // Write the data before reporting the error. On a real full disk, the data also stays readable in the page cache.
    const done = rest.pop() as (error: Error) => void;
    const fail = () => done(Object.assign(new Error('no space'), { code: 'ENOSPC' }));
    Reflect.apply(write, fs, [fd, ...rest, fail]);
  }) as typeof write);
  vi.spyOn(fs, 'statfsSync').mockImplementation(((path: string) => {
    const found = statfsSync(path);
    return isFull && path.startsWith(directory) ? { ...found, bavail: 0 } : found;
  }) as typeof statfsSync);
  return {
    space: () => {
      isFull = false;
    },
  };
}
