import { replaceProperties } from '@vivarium/config';
import type { LinkId, ObserverView } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import { readPlainText } from '../config/plain-text.ts';
import type { FourLetterWords } from '../four-letter-words/answer.ts';
import type { WordContext } from '../four-letter-words/context.ts';
import { environment } from '../four-letter-words/environment.ts';
import { monitorValues } from '../four-letter-words/monitor-values.ts';
import type { Logger } from '../server/logger.ts';
import type { MemberPort } from '../server/member-port.ts';
import type { ReplaceMember } from '../server/server-ports.ts';
import { connections, dump, watches, watchesByPath } from './client-answers.ts';
import { leader, observers, resetObservers, votingView, zabState } from './ensemble-answers.ts';
import type { AdminJsonObject } from './json-text.ts';
import { configuration, lastSnapshot, serverStats } from './server-answers.ts';

/** Server state that AdminServer commands need, in addition to the state that four-letter commands use. */
export interface AdminContext extends WordContext {
  readonly member: MemberPort;
  /** Handler of four-letter commands. It holds the trace mask, which AdminServer commands can also read and set. */
  readonly words: FourLetterWords;
  /** Returns the number of log writes that took longer than `fsync.warningthresholdms`. */
  readonly slowFsyncs: () => number;
  /** Returns `host:port` at the other end of a link to another member. */
  readonly linkAddress: (link: LinkId) => string;
  /** Counters of each observer at the last statistics reset. The `observers` command subtracts these values. */
  readonly observersAtReset: Map<LinkId, ObserverView>;
  /** Stores a new snapshot and resolves with its zxid. */
  readonly takeSnapshot: (signal: AbortSignal) => Promise<Zxid>;
  readonly replaceMember: ReplaceMember;
  readonly logger: Logger;
}

interface Command {
  /** The command's name, then its aliases. The list of commands shows only the name. */
  readonly names: readonly [string, ...string[]];
  /** True if the command works even while the member is not serving clients. */
  readonly always?: true;
  readonly answer: (context: AdminContext, parameters: URLSearchParams) => AdminJsonObject;
}

/** The AdminServer commands. Their names and response fields match org.apache.zookeeper.server.admin.Commands. */
const COMMANDS: readonly Command[] = [
  { names: ['configuration', 'conf', 'config'], answer: configuration },
  { names: ['connection_stat_reset', 'crst'], answer: resetConnections },
  { names: ['connections', 'cons'], answer: ({ member }) => connections(member, false) },
  { names: ['dirs'], answer: directorySizes },
  { names: ['dump'], answer: (context) => dump(context.member, context) },
  { names: ['environment', 'env', 'envi'], always: true, answer: () => Object.fromEntries(environment()) },
  {
    names: ['get_trace_mask', 'gtmk'],
    always: true,
    answer: ({ words }) => ({ tracemask: words.traceMask }),
  },
  // The digest history is always empty, because this server computes no tree digests.
  { names: ['hash'], answer: () => ({ digests: [] }) },
  { names: ['initial_configuration', 'icfg'], answer: initialConfiguration },
  {
    names: ['is_read_only', 'isro'],
    answer: ({ member }) => ({ read_only: member.view().mode === 'read-only' }),
  },
  { names: ['last_snapshot', 'lsnp'], answer: ({ config }) => lastSnapshot(config) },
  { names: ['leader', 'lead'], answer: leader },
  { names: ['monitor', 'mntr'], answer: monitor },
  { names: ['observer_connection_stat_reset', 'orst'], answer: resetObservers },
  { names: ['observers', 'obsr'], answer: observers },
  { names: ['ruok'], answer: () => ({}) },
  { names: ['set_trace_mask', 'stmk'], always: true, answer: setTraceMask },
  { names: ['server_stats', 'srvr'], answer: serverStats },
  {
    names: ['stats', 'stat'],
    answer: (context) => ({ ...serverStats(context), ...connections(context.member, true) }),
  },
  { names: ['stat_reset', 'srst'], answer: resetStatistics },
  { names: ['system_properties', 'sysp'], always: true, answer: systemProperties },
  { names: ['voting_view'], answer: votingView },
  { names: ['watch_summary', 'wchs'], answer: watchSummary },
  { names: ['watches', 'wchc'], answer: ({ member }) => watches(member) },
  { names: ['watches_by_path', 'wchp'], answer: ({ member }) => watchesByPath(member) },
  { names: ['zabstate'], always: true, answer: zabState },
];

const BY_NAME = new Map(COMMANDS.flatMap((command) => command.names.map((name) => [name, command])));

/** Maps each name and alias of the commands that need a login to the command's primary name. */
export const PROTECTED: ReadonlyMap<string, 'snapshot' | 'restore'> = new Map([
  ['snapshot', 'snapshot'],
  ['snap', 'snapshot'],
  ['restore', 'restore'],
  ['rest', 'restore'],
]);

/** Command names without aliases, sorted, as the AdminServer lists them. */
export const PRIMARY_NAMES: readonly string[] = [
  ...new Set([...COMMANDS.map(({ names }) => names[0]), ...PROTECTED.values()]),
].sort();

const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests';

/** Returns the error response to a command while the member is not serving clients. */
export function notServing(name: string): AdminJsonObject {
  return { command: name, error: NOT_SERVING };
}

/**
 * Answers an AdminServer command.
 *
 * @param context null until the member has started serving clients
 */
export function answerCommand(
  name: string,
  parameters: URLSearchParams,
  context: AdminContext | null,
): AdminJsonObject {
  const command = BY_NAME.get(name);
  if (command === undefined) return { command: name, error: `Unknown command: ${name}` };
  if (context === null || (command.always !== true && !context.member.view().serving))
    return notServing(name);
  const fields = command.answer(context, parameters);
  const [primary] = command.names;
  return 'error' in fields ? { ...fields, command: primary } : { ...fields, command: primary, error: null };
}

function resetConnections({ member }: AdminContext): AdminJsonObject {
  member.resetConnectionStatistics();
  return {};
}

function resetStatistics({ member }: AdminContext): AdminJsonObject {
  member.resetStatistics();
  return {};
}

function directorySizes(context: AdminContext): AdminJsonObject {
  const { data, log } = context.directorySizes();
  return { datadir_size: data, logdir_size: log };
}

function monitor({ member, quorum, metrics }: AdminContext): AdminJsonObject {
  return Object.fromEntries(monitorValues(member.view(), quorum(), metrics()));
}

/** Node.js has no Java system properties, so this returns the entries of the four-letter command `envi` instead. */
function systemProperties(): AdminJsonObject {
  return Object.fromEntries(environment().sort(([a], [b]) => (a < b ? -1 : 1)));
}

function watchSummary({ member }: AdminContext): AdminJsonObject {
  const { connections: sessions, paths, total } = member.view().watchesByData;
  return { num_connections: sessions, num_paths: paths, num_total_watches: total };
}

function setTraceMask({ words }: AdminContext, parameters: URLSearchParams): AdminJsonObject {
  const given = parameters.get('traceMask');
  const wanted = 'setTraceMask requires long traceMask argument';
  if (given === null) return { error: wanted };
  if (!/^[+-]?[0-9]{1,19}$/.test(given) || BigInt.asIntN(64, BigInt(given)) !== BigInt(given))
    return { error: `${wanted}, got ${given}` };
  words.traceMask = BigInt(given);
  return { tracemask: words.traceMask };
}

/** Matches the zoo.cfg keys whose values are secrets, at the start of a line. Unlike Apache, we redact these values. */
const SECRET = /^\s*([^=:\s]*(?:password|passwd|superDigest|secret)[^=:\s]*)/im;

function redacted(key: string, written: string): string {
  const end = /[\r\n]*$/.exec(written)?.[0] ?? '';
  const secretKey = SECRET.exec(key)?.[1];
  // Check the value too. After a trailing backslash, as in `dataDir=C:\zk\`, the next line becomes part of the value,
  // and that line may contain a secret.
  const isSecret = secretKey !== undefined || SECRET.test(written);
  return isSecret ? `${secretKey ?? key}=(hidden)${end}` : written;
}

/** Returns the text of zoo.cfg with passwords redacted; null on an ensemble member, as in Apache. */
function initialConfiguration({ config: { file, ensemble } }: AdminContext): AdminJsonObject {
  if (file === null || ensemble !== null) return { initial_configuration: null };
  try {
    return { initial_configuration: replaceProperties(readPlainText(file).text, redacted) };
  } catch {
    return { initial_configuration: null };
  }
}
