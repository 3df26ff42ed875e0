import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { StartError } from '@vivarium/host';
import { auditFiles } from '../audit/audit-files.ts';
import { AUDIT_VERSION, newestRecord } from '../audit/audit-log.ts';
import { ENSEMBLES } from '../state/ensemble-state.ts';
import { GUARD_VERSION } from '../state/guard-file.ts';
import { ENSEMBLE_FILE, ENSEMBLE_VERSION } from '../state/known-ensembles.ts';

const FILES = [
  [ENSEMBLE_FILE, ENSEMBLE_VERSION],
  ['guard.json', GUARD_VERSION],
] as const;

/**
 * Refuses a data folder written by a newer release, because rewriting its files would drop the unknown fields. Jobs and
 * undo records are never rewritten, so their versions are checked only when they are read.
 *
 * @throws StartError
 */
export async function refuseNewer(dataDir: string): Promise<void> {
  const log = join(dataDir, 'audit.jsonl');
  const newest = (await auditFiles(log)).at(-1) ?? log;
  compare(newest, await newestRecord(log), 'v', AUDIT_VERSION);
  const names = await readdir(join(dataDir, ENSEMBLES)).catch(() => []);
  for (const name of names) {
    for (const [file, version] of FILES) {
      const path = join(dataDir, ENSEMBLES, name, file);
      compare(path, await readJson(path), 'version', version);
    }
  }
}

/** Whether the format version in `value[key]` is higher than `known`. */
export function isNewer(value: unknown, key: string, known: number): boolean {
  const version = (value as Readonly<Record<string, unknown>> | null)?.[key];
  return typeof version === 'number' && version > known;
}

function compare(file: string, value: unknown, key: string, known: number): void {
  if (!isNewer(value, key, known)) return;
  throw new StartError(
    `${file} was written by a newer Vivarium, and this one cannot read it. Nothing was changed: start the newer one, ` +
      'or choose another folder with --data',
  );
}

/** Returns null for a missing or unreadable file. The code that loads the file later reports such errors. */
async function readJson(file: string): Promise<unknown> {
  try {
    return JSON.parse(await readFile(file, 'utf8'));
  } catch {
    return null;
  }
}
