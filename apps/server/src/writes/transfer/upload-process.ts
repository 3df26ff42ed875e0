// The program that `convertApart` starts. Arguments: the received file, the file to write, and the
// user's choice as JSON.
import { FaultError } from '../../base/faults.ts';
import { diskFault } from '../../storage/files/disk-fault.ts';
import type { ConversionResult } from './convert-apart.ts';
import { convertUpload } from './upload-file.ts';

async function convert([from = '', to = '', choice = '{}']: readonly string[]): Promise<ConversionResult> {
  try {
    return { head: await convertUpload(from, to, JSON.parse(choice)) };
  } catch (error) {
    const knownError = error instanceof FaultError ? error : diskFault(error);
    return knownError === null
      ? { bug: (error as Error).stack ?? String(error) }
      : { fault: knownError.fault };
  }
}

process.once('disconnect', () => process.exit());
const result = await convert(process.argv.slice(2));
process.send?.(result, () => process.exit());
