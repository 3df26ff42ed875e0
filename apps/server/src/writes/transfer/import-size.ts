import { JOB_NODES_MAX, UPLOAD_BYTES_MAX } from '@vivarium/contract';
import { apiError, tooLarge } from '../../base/faults.ts';

/** Adds up the znodes of an upload. Nesting, aliases and implied parents can make them far larger than the file. */
export class ImportSize {
  #nodes = 0;
  #bytes = 0;

  /** @throws TOO_MANY_NODES, TOO_LARGE */
  add(path: string, dataBytes = 0): void {
    this.#nodes += 1;
    this.#bytes += Buffer.byteLength(path) + dataBytes;
    if (this.#nodes > JOB_NODES_MAX) throw apiError('TOO_MANY_NODES');
    if (this.#bytes > UPLOAD_BYTES_MAX) throw tooLarge('EXPANDED');
  }
}
