import { resolve } from 'node:path';
import { DURATION_PATTERN, parseDuration } from './duration.ts';
import { Field, type FieldValidator, list, mapping } from './field.ts';
import { type SecretSource, secretWarning } from './read-secret.ts';
import type { YamlValue } from './yaml-value.ts';

export function text(description: string): Field<string | null> {
  return new Field({ type: 'string', description }, (at) => at.text());
}

export function flag(description: string): Field<boolean | null> {
  return new Field({ type: 'boolean', description }, flagAt);
}

export function flagAt(at: YamlValue): boolean | null {
  const written = at.text();
  if (written === null) return null;
  if (!/^(?:true|yes|on|false|no|off)$/i.test(written)) throw at.wrong('must be true or false');
  return /^(?:true|yes|on)$/i.test(written);
}

export function choice<const T extends string>(description: string, allowed: readonly T[]): Field<T | null> {
  return new Field({ enum: allowed, description }, (at) => at.text()).map((written, at) =>
    chosen(written, allowed, at),
  );
}

/** Returns the one of `allowed` that is written, in any letter case. */
export function chosen<T extends string>(written: string, allowed: readonly T[], at: YamlValue): T {
  const found = allowed.find((each) => each === written.toLowerCase());
  if (found === undefined) throw at.wrong(`${written.toLowerCase()} is not one of ${allowed.join(', ')}`);
  return found;
}

export function count(description: string): Field<number | null> {
  return text(description)
    .withSchema({ type: 'integer', minimum: 1 })
    .check((digits) => (/^[1-9]\d{0,8}$/.test(digits) ? null : `${digits} is not a positive integer`))
    .map(Number);
}

/** Reads `500ms`, `1s` or `5m` as ms. */
export function duration(description: string): Field<number | null> {
  return text(description)
    .withSchema({ pattern: DURATION_PATTERN })
    .map((written, at) => {
      const ms = parseDuration(written);
      if (ms === null)
        throw at.wrong(`${written} is not a duration: use a number followed by ms, s, m, h or d, such as 5s`);
      return ms;
    });
}

/** Resolves a path against the folder of the configuration file. */
export const absolute = (path: string, at: YamlValue): string => resolve(at.file.folder, path);

export const filePath = (description: string): Field<string | null> => text(description).map(absolute);

/** Reads a reference to a secret, `{ file: … }` or `{ env: … }`. Rejects an inline value. */
export function secret(description: string): Field<SecretSource | null> {
  const sources = mapping(description, {
    file: filePath('File that contains the secret.'),
    env: text('Name of an environment variable.'),
  });
  return new Field({ ...sources.schema, minProperties: 1, maxProperties: 1 }, (at): SecretSource => {
    if (at.kind !== 'mapping')
      throw at.wrong('secrets do not belong in this file: use { file: /path } or { env: NAME }');
    const { file, env } = sources.read(at);
    if (file !== null && env === null) return { file };
    if (env !== null && file === null) return { env };
    throw at.wrong('use either { file: /path } or { env: NAME }');
  }).optional();
}

/** Declares a secret in which blanks and quotes count, and warns if it has any at its ends. */
export function password(description: string): Field<SecretSource | null> {
  return secret(description).map((source, at) => {
    const warning = at.file.warn === undefined ? null : secretWarning(source, at.file.env);
    if (warning !== null) at.warn(warning);
    return source;
  });
}

/** Declares a list of texts, each of which must pass `rule`. Messages name the key without the index of the item. */
export function texts(
  description: string,
  item: string,
  rule?: FieldValidator<string>,
): Field<readonly string[]> {
  return new Field<readonly string[]>(list(description, text(item)).schema, (at) =>
    at.items().map((each) => each.with({ path: at.path }).text() as string),
  ).check((all, at) => all.map((each) => rule?.(each, at)).find(Boolean) ?? null);
}
