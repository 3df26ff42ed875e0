import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { FaultCode } from '@vivarium/contract';
import { ENSEMBLES, ensembleFolder, hasCode, MISSING } from '@vivarium/platform';
import { apiError, type FaultError } from '../../base/faults.ts';
import { storedPathOf } from '../files/packed-lines.ts';
import type { EnsembleStorage } from './ensemble-state.ts';

/**
 * Returns the error for an undo record, job or upload that this ensemble does not have. If another ensemble has it, the
 * error is OTHER_ENSEMBLE with that ensemble's name; if none does, the error code is `otherwise`.
 */
export type NotFoundErrorFactory = (
  kind: 'undo' | 'jobs' | 'uploads',
  id: string,
  otherwise: FaultCode,
) => FaultError;

/**
 * Creates a `NotFoundErrorFactory` function, which looks for the undo record, job or upload in the folders of all other ensembles,
 * and of other chroots of this one.
 * @param describe returns an ensemble's name with its hosts
 */
export function missingFrom(
  dataDir: string,
  state: EnsembleStorage,
  describe: (name: string) => string,
): NotFoundErrorFactory {
  return (kind, id, otherwise) => {
    const file = kind === 'jobs' ? id : `${id}.jsonl`;
    for (const name of foldersIn(join(dataDir, ENSEMBLES))) {
      const dir = ensembleFolder(dataDir, name);
      const roots = foldersIn(join(dir, 'roots')).map((root) => join(dir, 'roots', root));
      const holds = (folder: string): boolean => existsSync(storedPathOf(join(folder, kind, file)));
      const about = name === state.name ? `${describe(name)}, with a different chroot` : describe(name);
      if ([dir, ...roots].filter((folder) => folder !== state.recordsDir).some(holds))
        return apiError('OTHER_ENSEMBLE', { about });
    }
    return apiError(otherwise);
  };
}

function foldersIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    if (hasCode(error, ...MISSING)) return [];
    throw error;
  }
}
