import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { isNewer } from '@vivarium/base';
import { FILE_PROBLEM_TEXTS } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { ENSEMBLES, ensembleFolder, MISSING, nullIf } from '@vivarium/platform';
import { StoredFileError } from '../../base/faults.ts';
import { auditFiles } from '../audit/audit-files.ts';
import { AUDIT_VERSION } from '../audit/audit-log.ts';
import { newestRecord } from '../audit/newest-record.ts';
import { GuardFile } from '../state/guard-file.ts';
import { ensembleFile } from '../state/known-ensembles.ts';

/**
 * Refuses a data folder whose audit log, ensembles or guards were written by a newer release. Runs before anything in
 * the folder is changed. Other problems are reported when the files are opened for use.
 *
 * @throws StartError
 */
export async function refuseNewer(dataDir: string): Promise<void> {
  const log = join(dataDir, 'audit.jsonl');
  if (isNewer((await newestRecord(log)).v, AUDIT_VERSION))
    throwNewerFormat((await auditFiles(log)).at(-1) ?? log);
  for (const name of (await readdir(join(dataDir, ENSEMBLES)).catch(nullIf(...MISSING))) ?? []) {
    const dir = ensembleFolder(dataDir, name);
    for (const file of [ensembleFile(dir), new GuardFile(join(dir, 'guard.json'))]) {
      await file.read().catch(nullIf(StoredFileError));
      if (file.problem === 'newer') throwNewerFormat(file.path);
    }
  }
}

function throwNewerFormat(path: string): never {
  throw new StartError(
    `${path} ${FILE_PROBLEM_TEXTS.newer.is}. Nothing was changed: use the newer version, or choose another directory with --data`,
  );
}
