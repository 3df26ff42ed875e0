import { posix } from 'node:path';
import { createInterface } from 'node:readline';
import { printable } from '@vivarium/host';

/** Asks for the name of the znode at `path`, and returns whether the user typed it. */
export async function confirmName(path: string, signal: AbortSignal): Promise<boolean> {
  const name = posix.basename(path) || '/';
  process.stdout.write(`${printable(`To apply these changes, type ${name} and press Enter:`)}\n`);
  // An open terminal would keep the process alive.
  using lines = createInterface({ input: process.stdin, signal });
  for await (const line of lines) return line.trim() === name;
  return false;
}
