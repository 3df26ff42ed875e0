import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { killDaemonsIn } from './daemons.ts';
import { Scope } from './scope.ts';

let base: string | undefined;
let serial = 0;

/** Creates a directory below this process's temporary directory; `label` only makes its name recognizable. */
export function freshDirectory(label: string): string {
  base ??= mkdtempSync(join(tmpdir(), 'vivarium-e2e-'));
  serial += 1;
  const directory = join(base, `${String(serial).padStart(3, '0')}-${label}`);
  mkdirSync(directory, { recursive: true });
  Scope.current()?.onEnd(() => killDaemonsIn(directory));
  return directory;
}

/**
 * Deletes all directories created by `freshDirectory`. Call it only if nothing failed, because they contain the logs.
 */
export function removeWorkDirectories(): void {
  if (base !== undefined) rmSync(base, { recursive: true, force: true, maxRetries: 5 });
  base = undefined;
}

/** Returns the directory with the logs and data of this run; undefined if there are none. */
export function workDirectory(): string | undefined {
  return base;
}
