import { resolve } from 'node:path';
import { EncodingError } from '@vivarium/platform';
import { ConfigError } from './config-error.ts';
import { decodedText, isRegularFile } from './decoded-text.ts';
import { looksLikePath, looksLikeVariable } from './redact.ts';

/** The file or environment variable that holds a secret. The configuration file never contains secrets. */
export type SecretSource = { readonly file: string } | { readonly env: string };

export type Environment = Readonly<Record<string, string | undefined>>;

const NOT_SHOWN = 'its name is hidden because it may be the secret itself';

/**
 * Reads a secret without the line breaks around it, which editors and `echo` add. `place` is the configuration key that
 * refers to the secret, for error messages.
 *
 * @throws ConfigError with the unusable file or variable
 */
export function readSecret(source: SecretSource, place: string, env: Environment = process.env): string {
  const text = 'env' in source ? variableText(source.env, place, env) : fileText(source.file, place, env);
  const secret = text.replace(/^[\ufeff\r\n]+|[\r\n]+$/g, '');
  if (secret === '' && 'file' in source) throw new ConfigError(`${place}: ${source.file} is empty`);
  return secret || text;
}

/** Returns the warning for a secret with characters that were probably saved by mistake; otherwise null. */
export function secretWarning(source: SecretSource, env?: Environment): string | null {
  if ('file' in source && !isRegularFile(source.file)) return null;
  let secret: string;
  try {
    secret = readSecret(source, '', env);
  } catch (error) {
    // The code that needs the secret reports that it cannot be read.
    if (error instanceof ConfigError) return null;
    throw error;
  }
  const surplus = surplusIn(secret);
  return surplus && `the secret ${surplus} and is used as is: correct it unless this is intended`;
}

function surplusIn(secret: string): string | null {
  if (/^\s|\s$/.test(secret)) return 'starts or ends with whitespace';
  if (/[\r\n]/.test(secret)) return 'contains multiple lines';
  if (/^(["']).*\1$/.test(secret)) return 'is in quotes';
  return secret.includes('\ufffd') ? 'is not saved as UTF-8' : null;
}

function variableText(name: string, place: string, env: Environment): string {
  const value = env[name];
  if (value) return value;
  const shown = value === '' || looksLikeVariable(name) ? name : `with this name (${NOT_SHOWN})`;
  throw new ConfigError(`${place}: the environment variable ${shown} is not set`);
}

function fileText(file: string, place: string, env: Environment): string {
  try {
    return decodedText(file);
  } catch (error) {
    const { cause, message } = error as Error;
    if (cause instanceof EncodingError) throw new ConfigError(`${place}: ${message}`);
    const { code } = cause as NodeJS.ErrnoException;
    const shown = code !== 'EACCES' && mayBeSecret(file, env) ? `the file (${NOT_SHOWN})` : file;
    throw new ConfigError(`${place}: ${shown} cannot be read: ${code}`);
  }
}

/** Whether a path was made from `user:password`, from an address, or from a variable that holds no evident path. */
function mayBeSecret(file: string, env: Environment): boolean {
  const values = Object.keys(env).flatMap((name) =>
    /^VIVARIUM_.*_FILE$/.test(name) ? (env[name] ?? '').trim() : [],
  );
  return (
    file.includes(':', 'C:'.length) ||
    values.some((value) => !looksLikePath(value) && resolve(value) === resolve(file.trim()))
  );
}
