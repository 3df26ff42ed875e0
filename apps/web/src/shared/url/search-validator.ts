type Query = Readonly<Record<string, unknown>>;

/** Returns the value of a query parameter, or undefined if it is not valid. `value` is never empty. */
export type Parser<T extends string = string> = (value: string, query: Query) => T | undefined;

/** Returns a function that keeps the valid parameters of a query. The parsers also define the type of its result. */
export function searchValidator<P extends Record<string, Parser>>(parsers: P) {
  return (query: Query) => {
    const valid = Object.entries(parsers).flatMap(([name, parse]) => {
      const value = query[name];
      const parsed = typeof value === 'string' && value !== '' ? parse(value, query) : undefined;
      return parsed === undefined ? [] : [[name, parsed]];
    });
    return Object.fromEntries(valid) as { [Name in keyof P]?: ReturnType<P[Name]> | undefined };
  };
}

export function oneOf<T extends string>(...values: readonly T[]): Parser<NoInfer<T>> {
  return (value) => values.find((each) => each === value);
}

export function matching(pattern: RegExp): Parser {
  return (value) => (pattern.test(value) ? value : undefined);
}

export const text: Parser = (value) => value;
export const flag = oneOf('1');
export const path = matching(/^\//);
export const pathBelowRoot = matching(/^\/./s);
export const epochMs = matching(/^\d{1,15}$/);

/** Parses `from` or `to`, ms since 1970. They are valid only together, and at least `spanMinMs` apart. */
export function rangeEnd(spanMinMs: number): Parser {
  return (value, query) => {
    const msOf = (end: unknown) => Number(epochMs(String(end), query));
    return msOf(query.to) - msOf(query.from) >= spanMinMs ? value : undefined;
  };
}
