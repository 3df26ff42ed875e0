import { type ConfigError, VALUE_NEEDED } from './config-error.ts';
import type { YamlValue } from './yaml-value.ts';

export type Schema = Readonly<Record<string, unknown>>;

/** Returns what is wrong with a value and how to fix it, or an error at another key; null if the value is valid. */
export type FieldValidator<T> = (value: T, at: YamlValue) => string | ConfigError | null;

/**
 * Returns the fix for "KEY is missing: FIX", or another error. `unknownKey` is the error for a key that `mapping`
 * should not have, if there is one.
 */
type MissingKeyHandler = (key: {
  readonly at: YamlValue;
  readonly mapping: YamlValue;
  readonly unknownKey: ConfigError | null;
}) => string | ConfigError;

/** The type that a field reads. */
export type ValueOf<F extends FieldDeclaration> = NonNullable<ReturnType<F['read']>>;

export interface FieldDeclaration<T = unknown> {
  readonly schema: Schema;
  /** @throws ConfigError with line, column and fix */
  readonly read: (at: YamlValue) => T;
  /** Null unless the key is required. */
  readonly missing: MissingKeyHandler | null;
  readonly property?: string;
  /** A key that may stand in place of this required one. */
  readonly alternative?: string;
}

type Values<Keys extends Record<string, FieldDeclaration>> = {
  readonly [K in keyof Keys as Keys[K] extends { property: infer Name extends string }
    ? Name
    : K]: ReturnType<Keys[K]['read']>;
};

/**
 * The declaration of a key: its JSON Schema, its reader, and through the reader its type. Null means not set.
 * It does not use TypeBox, because every command and member thread would load that library at its start.
 */
export class Field<T> implements FieldDeclaration<T> {
  readonly schema: Schema;
  readonly read: (at: YamlValue) => T;
  readonly missing: MissingKeyHandler | null;

  constructor(schema: Schema, read: (at: YamlValue) => T, missing: MissingKeyHandler | null = null) {
    this.schema = schema;
    this.read = read;
    this.missing = missing;
  }

  /** Converts the value if it is set. `convert` rejects a value by throwing `at.wrong()`. */
  map<U>(convert: (value: NonNullable<T>, at: YamlValue) => U): Field<U | Extract<T, null>> {
    return this.reading((at) => {
      const value = this.read(at);
      return value === null ? (value as Extract<T, null>) : convert(value as NonNullable<T>, at);
    });
  }

  /** Adds a rule for the value if it is set. On a mapping, the rule can compare keys. */
  check(rule: FieldValidator<NonNullable<T>>): Field<T> {
    return this.map((value, at) => {
      const mistake = rule(value, at);
      if (mistake === null) return value;
      throw typeof mistake === 'string' ? at.wrong(mistake) : mistake;
    });
  }

  /** @param written the default as the file would write it, for editors and the manual */
  default(value: NonNullable<T>, written: unknown = value): Field<NonNullable<T>> {
    return this.reading((at) => this.read(at) ?? value).withSchema({ default: written });
  }

  /** Reads a missing mapping as null, and not as the defaults of its keys. */
  optional(): Field<T | null> {
    return this.reading((at) => (at.isMissing ? null : this.read(at)));
  }

  /** Rejects a key that is written without a value, as an unset variable in a template leaves it. For safeguards. */
  nonBlank(): Field<T> {
    return this.reading((at) => {
      if (at.kind === 'scalar' ? at.text()?.trim() === '' : at.isMissing && at.isEmpty)
        throw at.wrong(VALUE_NEEDED);
      return this.read(at);
    });
  }

  /** Makes the mapping reject a missing value and an empty list. */
  required(fix: string | MissingKeyHandler): Field<NonNullable<T>> {
    const read = this.read as (at: YamlValue) => NonNullable<T>;
    return new Field(this.schema, read, typeof fix === 'string' ? () => fix : fix);
  }

  /** Lets a required key be missing if the mapping has the key `other`. */
  unless(other: string): FieldDeclaration<T | null> {
    return { ...this, alternative: other };
  }

  /** Adds keywords to the JSON Schema, for editors. The reader ignores them. */
  withSchema(keywords: Schema): Field<T> {
    return new Field({ ...this.schema, ...keywords }, this.read, this.missing);
  }

  /** Stores the value in a property whose name differs from the key. */
  as<Name extends string>(property: Name): FieldDeclaration<T> & { readonly property: Name } {
    return { ...this, property };
  }

  private reading<U>(read: (at: YamlValue) => U): Field<U> {
    return new Field(this.schema, read, this.missing);
  }
}

/** Declares a mapping, which reads its keys in this order and then rejects all others. */
export function mapping<Keys extends Record<string, FieldDeclaration>>(
  description: string,
  keys: Keys,
): Field<Values<Keys>> {
  const known = Object.keys(keys);
  const entries = Object.entries<FieldDeclaration>(keys);
  const properties = Object.fromEntries(entries.map(([name, { schema }]) => [name, schema]));
  const required = known.filter(
    (name) => keys[name]?.missing !== null && keys[name]?.alternative === undefined,
  );
  const schema = { type: 'object', description, properties, required, additionalProperties: false };
  return new Field(schema, (mapping) => {
    const unknownKey = mapping.unknownKey(known);
    const values = entries.map(([name, { read, missing, alternative, property = name }]) => {
      const at = mapping.key(name);
      const value = read(at);
      const isEmpty = value === null || (Array.isArray(value) && value.length === 0);
      const isReplaced = alternative !== undefined && !mapping.key(alternative).isMissing;
      if (missing === null || !isEmpty || isReplaced) return [property, value];
      const fix = missing({ at, mapping, unknownKey });
      if (typeof fix !== 'string') throw fix;
      throw mapping.unknownKey(known, name) ?? mapping.wrong(`${name} is missing: ${fix}`);
    });
    if (unknownKey !== null) throw unknownKey;
    return Object.fromEntries(values);
  });
}

/** Declares a list, which may also be written as a single item. A missing list is empty. */
export function list<T>(description: string, item: Field<T>): Field<readonly T[]> {
  const schema = { description, anyOf: [{ type: 'array', items: item.schema }, item.schema] };
  return new Field(schema, (at) => at.items().map(item.read));
}
