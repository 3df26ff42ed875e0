/** Flag names by the key of the option that each sets. */
type FlagNames = Readonly<Record<string, string>>;

/** The values of those flags, by flag name. */
export type TextFlagValues<Names extends FlagNames> = {
  readonly [Name in Names[keyof Names]]?: string | undefined;
};

/** Declares flags with a text value, as `parseArgs` takes them. */
export function textOptions<Names extends FlagNames>(
  names: Names,
): Readonly<Record<Names[keyof Names], { readonly type: 'string' }>> {
  const entries = Object.values(names).map((name) => [name, { type: 'string' }]);
  return Object.fromEntries(entries);
}

/** Returns the values of the flags that were given, by option key. */
export function optionsOfFlags<Names extends FlagNames>(
  names: Names,
  values: NoInfer<TextFlagValues<Names>>,
): { readonly [Key in keyof Names]?: string } {
  const entries = Object.entries(names).map(([key, name]) => [key, values[name as Names[keyof Names]]]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}
