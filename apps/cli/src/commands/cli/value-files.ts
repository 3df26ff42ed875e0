import { readFile, writeFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { UsageError } from '../../flags/usage-error.ts';

/** Reads the file of `--input`, or standard input for `-`. */
export function readValue(file: string): Promise<Uint8Array> {
  return file === '-'
    ? buffer(process.stdin)
    : readFile(file).catch(refusal(`--input ${file}: cannot be read`));
}

/** Writes the file of `--output`, or standard output for `-`. */
export async function writeValue(file: string, value: Uint8Array): Promise<void> {
  if (file === '-') await new Promise((resolve) => process.stdout.write(value, resolve));
  else await writeFile(file, value).catch(refusal(`--output ${file}: cannot be written`));
}

function refusal(text: string): (error: NodeJS.ErrnoException) => never {
  return ({ code }) => {
    throw new UsageError(`${text} (${code})`);
  };
}
