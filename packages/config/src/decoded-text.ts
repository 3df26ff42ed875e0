import { existsSync, readFileSync, statSync } from 'node:fs';
import { decodeText } from '@vivarium/platform';
import { ConfigError } from './config-error.ts';

/**
 * Reads a text file.
 *
 * @param ifInvalid what happens to a file that is not valid text. The formats of other programs may allow that: Java
 * replaces the invalid bytes of a JAAS file, and its properties files are ISO 8859-1.
 * @throws ConfigError, whose cause is the system's error or an EncodingError
 */
export function decodedText(path: string, ifInvalid: 'refuse' | 'replace' | 'latin1' = 'refuse'): string {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (cause) {
    throw new ConfigError(`${path} cannot be read: ${(cause as NodeJS.ErrnoException).code}`, { cause });
  }
  let isLatin1 = false;
  const text = decodeText(bytes, (cause) => {
    if (ifInvalid === 'refuse')
      throw new ConfigError(`${path}:${cause.line}:${cause.column}: ${cause.message}`, { cause });
    isLatin1 ||= ifInvalid === 'latin1' && cause.problem === 'utf-8';
  });
  return isLatin1 ? bytes.toString('latin1') : text;
}

/** Whether a path exists and can be read more than once, unlike a pipe. */
export function isRegularFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
