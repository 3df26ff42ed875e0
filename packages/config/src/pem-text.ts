import { decodeText } from '@vivarium/platform';
import { ConfigError } from './config-error.ts';

export const PEM = '-----BEGIN ';

/** Whether a file has a PEM block, even in an encoding that `pemText` refuses. */
export function isPem(bytes: Buffer): boolean {
  return bytes.toString('latin1').replaceAll('\0', '').includes(PEM);
}

/**
 * Returns the text of a PEM file with each boundary and each line of base64 alone on its line. OpenSSL silently skips a
 * block that follows a byte order mark, an indent or another block on the same line.
 *
 * @param place the setting and the file, for the error message
 * @throws ConfigError
 */
export function pemText(bytes: Buffer, place: string): string {
  // The text around the blocks may be in any encoding (RFC 7468, section 2).
  const text = decodeText(bytes, ({ problem, message }) => {
    if (problem === 'zero' && !bytes.includes(PEM)) throw new ConfigError(`${place}: ${message}`);
  });
  const lines = text.replace(/(?<=-----)\s*(?=-----BEGIN )/g, '\n').split(/\r\n?|\n/);
  return lines.map((line) => line.trim()).join('\n');
}
