/** A command-line flag with a text value that sets a key of vivarium.yaml. */
export interface TextFlag<Name extends string = string> {
  readonly name: Name;
  /** Stands for the value in `--help`. */
  readonly value: string;
  readonly help: string;
}

type FlagOf<Field> = Field extends { readonly cliFlag: infer Flag extends TextFlag } ? Flag : never;

/** The flags of those `Fields` that have one, by flag name. */
type TextFlags<Fields> = {
  readonly [Key in keyof Fields as FlagOf<Fields[Key]>['name']]: Readonly<
    Record<'name' | 'value' | 'help', string>
  > & { readonly key: Key };
};

export function withTextFlag<Field extends object, const Name extends string>(
  cliFlag: TextFlag<Name>,
  field: Field,
): Field & { readonly cliFlag: TextFlag<Name> } {
  return Object.assign(field, { cliFlag });
}

export function textFlagsOf<Fields extends Record<string, object>>(fields: Fields): TextFlags<Fields> {
  const entries = Object.entries<{ readonly cliFlag?: TextFlag }>(fields).flatMap(([key, { cliFlag }]) =>
    cliFlag === undefined ? [] : [[cliFlag.name, { ...cliFlag, key }]],
  );
  return Object.fromEntries(entries);
}
