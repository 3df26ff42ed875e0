import { readFileSync } from 'node:fs';
import { ConfigError } from './config-error.ts';

/** The file or environment variable that holds a secret. The configuration file never contains secrets. */
export type SecretSource = { readonly file: string } | { readonly env: string };

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Reads a secret and strips trailing line breaks, which editors and `echo` add. `place` is the configuration key that
 * refers to the secret, for error messages.
 *
 * @throws ConfigError with the unusable file or variable
 */
export function readSecret(source: SecretSource, place: string, env: Environment = process.env): string {
  if ('env' in source) {
    const value = env[source.env];
    if (value === undefined || value === '')
      throw new ConfigError(`${place}: the environment has no variable ${source.env}`);
    return value;
  }
  let text: string;
  try {
    text = readFileSync(source.file, 'utf8');
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new ConfigError(`${place}: ${source.file} cannot be read: ${code}`, { cause });
  }
  const secret = text.replace(/^\ufeff/, '').replace(/[\r\n]+$/, '');
  if (secret === '') throw new ConfigError(`${place}: ${source.file} is empty`);
  return secret;
}
