import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { nullIf } from '@vivarium/platform';
import Type from 'typebox';
import { StoredFileError } from '../../base/faults.ts';
import { reportProblem } from '../files/data-file.ts';
import { JsonFile } from '../files/json-file.ts';
import type { ChainLink } from './chain-check.ts';

/** `file` is the name of the audit file that holds the record. */
const schema = Type.Object({ seq: Type.Integer(), hash: Type.String(), file: Type.String() });

/**
 * Remembers the newest audit record in a file of its own. A hash chain whose end was cut off is still a valid chain,
 * so only a reference from outside shows the loss.
 */
export class ChainEndFile extends JsonFile<typeof schema> {
  /** @param base path of the log's base file */
  constructor(base: string) {
    super(join(dirname(base), 'chain-end.json'), { version: 1, schema });
  }

  /**
   * Compares the remembered record with the newest one in the log. If the log has lost it, reports that and returns the
   * remembered one: the next record links to it, so the loss stays visible as a break in the chain.
   */
  async compare(newest: ChainLink): Promise<{ readonly end: ChainLink; readonly isStored: boolean }> {
    const stored = await this.read().catch(nullIf(StoredFileError));
    if (stored === null || stored.seq < newest.seq) return { end: newest, isStored: newest.seq === 0 };
    if (stored.hash !== newest.hash) {
      const path = join(dirname(this.path), stored.file);
      reportProblem(path, existsSync(path) ? 'cut' : 'missing');
    }
    return { end: stored, isStored: true };
  }
}
