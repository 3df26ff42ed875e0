import { type Field, mapping, type ValueOf } from './field.ts';
import { absolute, count, duration, flag, text, texts } from './field-types.ts';

type FlagKind<Value> = Value extends boolean ? 'enable' | 'disable' : Value extends number ? 'port' : 'list';

/** The command-line flag that overrides an option. */
export interface WatchFlag<Value = boolean | number | readonly string[]> {
  readonly name: string;
  readonly kind: FlagKind<Value>;
  readonly help: string;
  /** The error if the flag is used with the embedded ensemble. */
  readonly embeddedError: string;
}

const ALWAYS_OBSERVED =
  '--probe and --tap require --connect; the embedded ensemble is always observed, and saved connections have these options in Settings';

/** Each entry declares an option's YAML key, type and flag. Code reads the options from `ConnectedEnsemble.watch`. */
const OPTIONS = {
  poll: duration('Polling interval for four-letter commands. Default: 6s.').as('pollMs'),
  probe: withFlag(flag('Enables the probe, which queries election ports for votes.'), {
    name: 'probe',
    help: "query each server's election port for its vote, every 20 ms during an election; never changes a vote, but each server keeps an entry for the probe",
    kind: 'enable',
    embeddedError: ALWAYS_OBSERVED,
  }),
  tap: withFlag(flag('Enables the tap, which receives every transaction from the leader.'), {
    name: 'tap',
    help: "receive every transaction from the leader's quorum port; the leader sends a full copy of its tree at most once every 10 minutes",
    kind: 'enable',
    embeddedError: ALWAYS_OBSERVED,
  }),
  backgroundReads: withFlag(
    flag('Reads the tree even when no page is open, as application alerts require. Default: true.'),
    {
      name: 'no-background-reads',
      help: 'read the tree only while a page is open, so application problems raise no alerts',
      kind: 'disable',
      embeddedError: '--no-background-reads requires --connect; the embedded tree is read from memory',
    },
  ),
  trustFoundMembers: withFlag(
    flag(
      'Also sends credentials to discovered members, so the tree stays available when the listed servers are down. Default: false.',
    ),
    {
      name: 'trust-found-members',
      help: 'also send credentials to discovered members, so the tree stays available when the listed servers are down',
      kind: 'enable',
      embeddedError: '--trust-found-members requires --connect; the embedded members are all known',
    },
  ),
  maxReadsPerSecond: count('Maximum total reads per second for pages, jobs and shells. Default: no limit.'),
  zookeeperAudit: withFlag(
    texts('ZooKeeper audit logs.', 'Path of a file.').map((files, at): readonly string[] =>
      files.map((file) => absolute(file, at)),
    ),
    {
      name: 'zookeeper-audit',
      help: 'server audit log that provides client addresses for the Activity page; repeat for each server',
      kind: 'list',
      embeddedError: '--zookeeper-audit requires --connect; the embedded ensemble knows its clients',
    },
  ),
  serverLog: withFlag(
    texts('Server logs for the health rules.', 'FILE, or HOST:PORT=FILE.').map(
      (files, at): readonly string[] =>
        files.map((text) =>
          text.replace(/^([^\s/=]+:\d+=)?(.*)$/, (_, member = '', file) => member + absolute(file, at)),
        ),
    ),
    {
      name: 'server-log',
      help: 'server log or pipe for the health rules to search for causes; repeat for each server. Use HOST:PORT=FILE to identify the server',
      kind: 'list',
      embeddedError: '--server-log requires --connect; the embedded members report their own faults',
    },
  ),
  adminPort: withFlag(
    text('AdminServer port, used when a four-letter command is blocked; 0 disables it. Default: 8080.')
      .withSchema({ type: 'integer', minimum: 0, maximum: 65_535 })
      .check((port) =>
        /^\d+$/.test(port) && Number(port) <= 65_535 ? null : `${port} is not a port from 0 to 65535`,
      )
      .map(Number),
    {
      name: 'admin-port',
      help: 'AdminServer port, used when a four-letter command is blocked; 0 disables it (default: 8080)',
      kind: 'port',
      embeddedError: '--admin-port requires --connect; the embedded ensemble allows all four-letter commands',
    },
  ),
};

const allOptions = mapping('How Vivarium observes the ensemble.', OPTIONS);

type Values = ValueOf<typeof allOptions>;
type SetValues<Key extends keyof Values> = { readonly [K in Key]?: NonNullable<Values[K]> };
type FlagKey = {
  [K in keyof typeof OPTIONS]: (typeof OPTIONS)[K] extends { cliFlag: object } ? K : never;
}[keyof typeof OPTIONS];

/** How Vivarium observes an ensemble. */
export type WatchOptions = SetValues<keyof Values>;
/** The options that a flag or the connection form can override. */
export type WatchOverrides = SetValues<FlagKey>;

export const WATCH_FLAGS: readonly (WatchFlag & { readonly key: FlagKey })[] = Object.entries(
  OPTIONS,
).flatMap(([key, option]) => ('cliFlag' in option ? [{ ...option.cliFlag, key: key as FlagKey }] : []));

export const watch: Field<WatchOptions> = allOptions.map((values) =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => isSet(value))),
);

/** Applies the overrides that are defined, and ignores any other property of `overrides`. */
export function overrideWatch(options: WatchOptions, overrides: WatchOverrides): WatchOptions {
  const defined = WATCH_FLAGS.filter(({ key }) => overrides[key] !== undefined);
  return { ...options, ...Object.fromEntries(defined.map(({ key }) => [key, overrides[key]])) };
}

function withFlag<T>(
  field: Field<T>,
  cliFlag: WatchFlag<NonNullable<NoInfer<T>>>,
): Field<T> & { readonly cliFlag: WatchFlag<NonNullable<T>> } {
  return Object.assign(field, { cliFlag });
}

function isSet(value: unknown): boolean {
  return Array.isArray(value) ? value.length > 0 : value !== null;
}
