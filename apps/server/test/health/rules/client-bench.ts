import type { Finding } from '@vivarium/contract';
import { OpCode } from '@vivarium/jute';
import type { SessionRecords } from '@vivarium/timeline';
import { collectorsOf } from '../../../src/health/engine/checks.ts';
import type { CollectorDeps } from '../../../src/health/engine/collector.ts';
import { FactStore } from '../../../src/health/engine/fact-store.ts';
import { healthOf } from '../../../src/health/engine/health-view.ts';
import type { Rule } from '../../../src/health/engine/rule.ts';
import { CLIENT_RULES } from '../../../src/health/rules/clients/list.ts';
import { parseCons } from '../../../src/source/four-letter/parse-cons.ts';
import { parseDump } from '../../../src/source/four-letter/parse-dump.ts';
import { endsBench } from '../../source/ends-bench.ts';
import { ComparedRunner } from '../compared-runner.ts';
import { member, settingOf, statusOf } from '../rule-bench.ts';

export const START_MS = Date.UTC(2026, 11, 26, 10, 0, 0);
export const OWN = 1;

/** A session, whose id is also the end of its address. Times are seconds since the start. */
export interface Client {
  readonly id: number;
  /** The session's id, if it differs. */
  readonly session?: number;
  readonly received?: number;
  readonly op?: string;
  readonly timeout?: number;
  readonly heard?: number;
  /** When its connection was opened. Default: long ago. */
  readonly connected?: number;
  /** Null without a connection. */
  readonly port?: number | null;
  readonly paths?: readonly string[];
}
interface Moment {
  readonly clients?: readonly Client[];
  readonly metrics?: Readonly<Record<string, number>>;
}

export interface Setting {
  /** Default: all client rules. */
  readonly rules?: readonly Rule[];
  readonly counters?: object;
  /** Whether `cons` is blocked. */
  readonly blocked?: boolean;
  /** Seconds between two answers. */
  readonly step?: number;
  /** Seconds between two answers to `mntr`. Default: `step`. */
  readonly mntrEvery?: number;
  /** Length of the run. Default: 45. */
  readonly seconds?: number;
  /** The rise of the zxid in a second, which failed writes are part of. */
  readonly writesPerSecond?: number;
  readonly conf?: Readonly<Record<string, string>>;
  /** Number of Vivarium's own sessions that it could not close. */
  readonly lost?: number;
  /** The names of the Solr nodes among the clients, by id. */
  readonly nodes?: Readonly<Record<number, string>>;
  /** The error with which the tap sees the writes of client 66 fail. */
  readonly error?: number;
  /** Whether the tap reports each session that is no longer listed as expired. */
  readonly isTapped?: boolean;
  /** The records of an earlier run. */
  readonly stored?: SessionRecords;
  /** Whether these writes are multis. */
  readonly isMulti?: boolean;
  /** Returns the clients that only one extra answer to `cons` lists. */
  readonly passing?: (sample: number) => readonly Client[];
}

/** The counters of Apache 3.9.6 that the rules read. */
const COUNTERS = Object.fromEntries(
  `stale_sessions_expired connection_request_count connection_revalidate_count connection_rejected global_sessions
  cnt_close_session_prep_time cnt_readlatency cnt_updatelatency cnt_shop_write_per_namespace`
    .split(/\s+/)
    .map((name) => [name, 0]),
);

/** Prints a moment as Apache's standalone server does, with five quiet clients. */
function answersAt(second: number, { clients = [], metrics = {} }: Moment, counters: object) {
  const all = [...[101, 102, 103, 104, 105].map((id): Client => ({ id, received: second })), ...clients];
  const sid = (id: number) => `0x${id.toString(16)}`;
  const cons = all.flatMap(
    ({ id, session = id, port = 48931, received = 7, op = 'PING', timeout = 30, connected = -9_000 }) =>
      port === null
        ? []
        : ` /127.0.0.${id}:${port}[1](queued=0,recved=${received},sent=${received},sid=${sid(session)},lop=${op},est=${START_MS + 1_000 * connected},to=${Math.round(1_000 * timeout)},lcxid=0x2)`,
  );
  const expiries = all.map(({ id, session = id, heard = second, timeout = 30 }) => {
    const time = new Date(START_MS + 1_000 * (heard + timeout)).toISOString().slice(11, 19);
    return `1 expire at Sat Dec 26 ${time} UTC 2026:\n\t${sid(session)}`;
  });
  const owned = all.flatMap(({ id, session = id, paths }) =>
    paths ? [`${sid(session)}:`, ...paths.map((path) => `\t${path}`)] : [],
  );
  const mntr = Object.entries({ server_state: 'standalone', ...counters, ...metrics });
  return {
    cons: parseCons(cons.join('\n')),
    dump: parseDump(['SessionTracker dump:', ...expiries, 'ephemeral nodes dump:', ...owned].join('\n')),
    mntr: { outcome: 'text', text: mntr.map(([name, value]) => `zk_${name}\t${value}\n`).join('') },
  };
}

/** Watches a server. Returns every finding that appeared, and the last unchecked rules. */
export async function watch(
  at: (second: number) => Moment,
  { counters = COUNTERS, blocked = false, step = 3, lost = 0, nodes = {}, ...setting }: Setting = {},
) {
  let nowMs = START_MS;
  let answers = answersAt(0, at(0), counters);
  const told = async (list: unknown) => ({ replies: [{ member: 1, list, atMs: nowMs }], blind: [] });
  const held: Record<string, readonly string[]> = {};
  const ends = endsBench(held, {
    wallMs: () => nowMs,
    mntr: () => answers.mntr,
    own: BigInt(OWN),
    stored: setting.stored,
  });
  const refused = async () => ({ replies: [], blind: [{ member: 1, line: 'cons' }] });
  const view = statusOf([member(1, { connections: 69, version: '3.9.6' })]);
  const buckets = [{ txns: setting.writesPerSecond ?? 0, spanMs: 1_000 }];
  const viewModel = { current: view.standing, view: () => view, txnBuckets: () => buckets };
  const conf = {
    maxClientCnxns: '60',
    minSessionTimeout: '4000',
    maxSessionTimeout: '900000',
    ...setting.conf,
  };
  let samples = 0;
  const askAll = ({ word }: { word: string }) =>
    told(
      word === 'conf'
        ? new Map(Object.entries(conf))
        : answersAt(0, { clients: setting.passing?.(samples++) ?? [] }, counters).cons,
    );
  const error = (err?: number) => ({ type: OpCode.error, err });
  const multi = { type: OpCode.multi, ops: [0, setting.error, -2].map(error) };
  const failed = { header: { sessionId: 66n }, body: setting.isMulti ? multi : error(setting.error) };
  const listen = (listener: { after(txn: object): void }) => setting.error && listener.after(failed);
  const expired = Array.from({ length: lost }, () => ({ id: null, atMs: START_MS }));
  const source = {
    status: {
      viewModel,
      subscribe: () => () => undefined,
      mntr: () => answers.mntr,
      ownSessions: () => [BigInt(OWN)],
    },
    sessions: {
      connections: blocked ? refused : async () => ends.answer('cons', answers.cons),
      dumps: async () => ends.answer('dump', answers.dump),
      fourLetter: { askAll, isBlocked: () => true, probeWhitelist: () => undefined, lineFor: () => 'cons' },
    },
    writer: {
      clients: {
        hasOpened: () => false,
        own: { sessions: { expired, settleLost: () => {}, wasClosed: () => false } },
      },
    },
    transactions: { maxBufferBytes: null, listen },
  };
  const deps = {
    source,
    aliases: { of: (id: bigint) => `s-${id}`, idOf: (alias: string) => BigInt(alias.slice(2)) },
    sessionEnds: ends.ends,
    hub: { followEach: () => () => undefined },
    audit: { listen: () => () => undefined },
    index: { readsInBackground: true },
    applications: {
      update: async () => undefined,
      states: [],
      searchAge: null,
      listed: { applications: [], roles: { solrNode: { en: 'Solr node', zh: 'Solr 节点' } } },
      clientOf(alias: string) {
        const name = nodes[Number(alias.slice(2))];
        return name === undefined ? null : { role: 'solrNode', name };
      },
    },
  };
  const { rules = CLIENT_RULES } = setting;
  const settings = rules.map((rule) => settingOf(rule));
  const facts = new FactStore(collectorsOf(settings), deps as unknown as CollectorDeps, () => nowMs);
  const checks = new ComparedRunner(settings);
  const seen = new Map<string, Finding>();
  const silent = new Set<string>();
  let unchecked: string[] = [];
  let gaps: string[] = [];
  let lastIds: string[] = [];
  for (let second = 0; second <= (setting.seconds ?? 45); second += step) {
    nowMs = START_MS + 1_000 * second;
    const { clients: before = [] } = at(second - step);
    const moment = at(second);
    const hasMntr = second % (setting.mntrEvery ?? step) === 0;
    answers = { ...answersAt(second, moment, counters), ...(!hasMntr && { mntr: answers.mntr }) };
    for (const { id, session = id, paths = [] } of setting.isTapped && second > 0 ? before : []) {
      held[session] = paths;
      if (!moment.clients?.some((each) => (each.session ?? each.id) === session))
        ends.tap(BigInt(session), 'expired', nowMs);
    }
    await facts.readDue('hurried');
    ends.ends.step();
    await facts.readDue('hurried');
    const health = healthOf({
      results: checks.step(facts.latest, nowMs),
      muteOf: () => null,
      isUnreachable: false,
    });
    for (const each of health.findings.filter(({ symptomOf }) => !symptomOf?.endsWith(' many')))
      if (each.rule === 'silent-session') silent.add(`${each.level} ${each.text.en}`);
      else seen.set(each.id, each);
    unchecked = health.unchecked.map(({ rule }) => rule);
    lastIds = health.findings.map(({ id }) => id);
    gaps = health.unchecked.flatMap((each) => (each.gaps ?? []).map(({ code }) => `${each.rule} ${code}`));
  }
  const findings = [...seen.values()];
  return {
    findings,
    unchecked,
    gaps,
    silent: [...silent],
    lastIds,
    records: ends.ends.records,
    ids: findings.map(({ level, id }) => `${level} ${id}`),
  };
}
