/** Marks a key of vivarium.yaml that a command-line flag with a text value can also set. */
export interface HasTextFlag<Name extends string = string> {
  readonly flagName: Name;
}

/** The flag names of those `Fields` that have one, by key. */
export type FlagNames<Fields> = {
  readonly [Key in keyof Fields as Fields[Key] extends HasTextFlag
    ? Key
    : never]: Fields[Key] extends HasTextFlag<infer Name> ? Name : never;
};

export function withTextFlag<Field extends object, const Name extends string>(
  flagName: Name,
  field: Field,
): Field & HasTextFlag<Name> {
  return Object.assign(field, { flagName });
}

export function flagNamesOf<Fields extends Record<string, object>>(fields: Fields): FlagNames<Fields> {
  const entries = Object.entries(fields).flatMap(([key, field]) =>
    'flagName' in field ? [[key, field.flagName]] : [],
  );
  return Object.fromEntries(entries) as FlagNames<Fields>;
}
