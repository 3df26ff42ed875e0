import { isUtf8 } from 'node:buffer';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { ConfigError } from './config-error.ts';

/** Reads a file as UTF-8, or as UTF-16 as written by PowerShell's `>`. @throws ConfigError */
export function decodedText(path: string, isLatin1Allowed = false): string {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (cause) {
    throw new ConfigError(`${path} cannot be read: ${(cause as NodeJS.ErrnoException).code}`, { cause });
  }
  const mark = bytes.readUInt16BE.bind(bytes);
  const encoding =
    bytes.length < 2 ? 'utf-8' : mark(0) === 0xfffe ? 'utf-16le' : mark(0) === 0xfeff ? 'utf-16be' : 'utf-8';
  // Java's properties files are ISO 8859-1.
  if (encoding === 'utf-8' && isLatin1Allowed && !isUtf8(bytes)) return bytes.toString('latin1');
  return new TextDecoder(encoding).decode(bytes);
}

/** Whether a path exists and can be read more than once, unlike a pipe. */
export function isRegularFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
