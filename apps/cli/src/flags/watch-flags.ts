import { WATCH_FLAGS, type WatchFlag, type WatchOverrides } from '@vivarium/config';
import { checkPort } from '../terminal/serve-page.ts';
import { UsageError } from './usage-error.ts';

interface FlagParser {
  readonly option: { readonly type: 'boolean' | 'string'; readonly multiple?: true };
  parse(value: unknown, name: string): unknown;
}

const PARSERS: Readonly<Record<WatchFlag['kind'], FlagParser>> = {
  enable: { option: { type: 'boolean' }, parse: () => true },
  disable: { option: { type: 'boolean' }, parse: () => false },
  list: { option: { type: 'string', multiple: true }, parse: (values) => values },
  port: {
    option: { type: 'string' },
    parse(port, name) {
      checkPort(`--${name}`, String(port), 0);
      return Number(port);
    },
  },
};

/** The flags that override the `watch` options of a connection, as `parseArgs` takes them. */
export const WATCH_OPTIONS: object = Object.fromEntries(
  WATCH_FLAGS.map(({ name, kind }) => [name, PARSERS[kind].option]),
);

/** @throws UsageError */
export function parseWatchFlags(
  values: Readonly<Record<string, unknown>>,
  isExternal: boolean,
): WatchOverrides {
  const entries = WATCH_FLAGS.filter(({ name }) => name in values).map(
    ({ key, name, kind, embeddedError }) => {
      const value = PARSERS[kind].parse(values[name], name);
      if (!isExternal) throw new UsageError(embeddedError);
      return [key, value];
    },
  );
  return Object.fromEntries(entries);
}
