// The program that `convertApart` starts. Arguments: the received file, and the file to write.
import { FaultError } from '../../base/faults.ts';
import { diskFault } from '../../storage/files/disk-fault.ts';
import type { Converted } from './convert-apart.ts';
import { convertUpload } from './upload-file.ts';

async function convert([from = '', to = '']: readonly string[]): Promise<Converted> {
  try {
    return { head: await convertUpload(from, to) };
  } catch (error) {
    const known = error instanceof FaultError ? error : diskFault(error);
    return known === null ? { bug: (error as Error).stack ?? String(error) } : { fault: known.fault };
  }
}

process.once('disconnect', () => process.exit());
const result = await convert(process.argv.slice(2));
process.send?.(result, () => process.exit());
