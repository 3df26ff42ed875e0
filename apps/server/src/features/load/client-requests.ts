import { hostOf, type LoadView } from '@vivarium/contract';
import { isOwnTimeout } from '../../source/connection/own-sessions.ts';
import type { MemberReply } from '../../source/four-letter/ask-members.ts';
import { connectionRates } from '../../source/four-letter/load-rates.ts';
import type { ConnectionLine } from '../../source/four-letter/parse-cons.ts';
import {
  APART_MIN_MS,
  headOf,
  isCurrent,
  type Measurement,
  type NameClient,
  ROWS_MAX,
  STALE_MS,
} from './measurement.ts';
import { type Period, RateHistory } from './rate-history.ts';

type Connections = Pick<MemberReply<readonly ConnectionLine[]>, 'member' | 'list' | 'atMs'>;

interface ClientRate {
  readonly line: ConnectionLine;
  readonly member: number;
  readonly perSecond: number;
}

interface RequestRates extends Measurement<ClientRate> {
  readonly hosts: readonly (readonly [host: string, { clients: number; perSecond: number }])[];
  readonly unmeasured: number;
  readonly ownSessions: number;
}

/** Measures requests by client and by host, from the members' answers to `cons`. */
export class ClientRequests {
  readonly #before = new Map<number, Connections>();
  readonly #clients = new RateHistory(null);
  readonly #hosts = new RateHistory(null);
  readonly #own = new RateHistory(null);
  readonly #isOwn: (line: ConnectionLine) => boolean;
  #latest: RequestRates | null = null;

  constructor(isOwn: (session: bigint) => boolean = () => false) {
    this.#isOwn = ({ session, timeoutMs }) => isOwn(session) || isOwnTimeout(timeoutMs);
  }

  add(reported: readonly Connections[]): void {
    const spanOf = ({ member, atMs }: Connections): number =>
      atMs - (this.#before.get(member)?.atMs ?? Number.NEGATIVE_INFINITY);
    // A round that waited for its turn can bring answers that are older than the last ones.
    if (reported.some((each) => spanOf(each) < APART_MIN_MS && spanOf(each) > -STALE_MS)) return;
    const rows: ClientRate[] = [];
    const starts: number[] = [];
    let ownPerSecond = 0;
    for (const answer of reported) {
      const { member, list, atMs } = answer;
      const before = spanOf(answer) > 0 && spanOf(answer) < STALE_MS ? this.#before.get(member) : undefined;
      this.#before.set(member, answer);
      if (before === undefined) continue;
      starts.push(before.atMs);
      const rates = connectionRates({ atMs: before.atMs, value: before.list }, { atMs, value: list });
      for (const { line, perSecond } of rates)
        if (this.#isOwn(line)) ownPerSecond += perSecond ?? 0;
        else if (perSecond !== null) rows.push({ line, member, perSecond });
    }
    if (starts.length === 0) {
      this.#latest = null;
      return;
    }
    const period = { fromMs: Math.max(...starts), toMs: Math.max(...reported.map(({ atMs }) => atMs)) };
    const hosts = byHost(rows);
    this.#clients.add(period, new Map(rows.map(({ line, perSecond }) => [String(line.session), perSecond])));
    this.#hosts.add(period, new Map(hosts.map(([host, { perSecond }]) => [host, perSecond])));
    this.#own.add(period, new Map(), ownPerSecond);
    const lines = reported.flatMap(({ list }) => list);
    const ownSessions = lines.filter(this.#isOwn).length;
    const unmeasured = lines.length - ownSessions - rows.length;
    this.#latest = {
      ...period,
      rows: rows.sort((a, b) => b.perSecond - a.perSecond),
      hosts,
      unmeasured,
      ownSessions,
    };
  }

  /** Returns the address of each session in the latest answers. */
  addresses(): ReadonlyMap<bigint, string> {
    const answers = [...this.#before.values()].sort((a, b) => a.atMs - b.atMs);
    return new Map(
      answers.flatMap(({ list }) => list.map(({ session, address }) => [session, address] as const)),
    );
  }

  view(period: Period, name: NameClient, withAll = false): Pick<LoadView, 'clients' | 'hosts'> {
    const latest = this.#latest;
    if (!isCurrent(latest, period)) return { clients: null, hosts: null };
    const head = { ...headOf(latest), requests: this.#clients.total(period) };
    const clients = latest.rows
      .slice(0, ROWS_MAX)
      .map(({ line: { session, address }, member, perSecond }) => ({
        ...name(session),
        address,
        member,
        requests: this.#clients.of(String(session), perSecond, period),
      }));
    const hosts = latest.hosts.slice(0, ROWS_MAX).map(([host, each]) => ({
      host,
      clients: each.clients,
      requests: this.#hosts.of(host, each.perSecond, period),
    }));
    const own = { sessions: latest.ownSessions, requests: this.#own.total(period) };
    const ranking: LoadView['clients'] = { ...head, rows: clients, unmeasured: latest.unmeasured, own };
    if (withAll)
      ranking.all = latest.rows.map(({ line, perSecond }) => ({
        alias: name(line.session).alias,
        perSecond,
      }));
    return { clients: ranking, hosts: { ...head, rows: hosts, count: latest.hosts.length } };
  }
}

function byHost(rows: readonly ClientRate[]): RequestRates['hosts'] {
  const hosts = new Map<string, { clients: number; perSecond: number }>();
  for (const { line, perSecond } of rows) {
    const host = hostOf(line.address);
    const sum = hosts.get(host) ?? { clients: 0, perSecond: 0 };
    hosts.set(host, { clients: sum.clients + 1, perSecond: sum.perSecond + perSecond });
  }
  return [...hosts].sort(([, a], [, b]) => b.perSecond - a.perSecond);
}
