import { setTimeout as delay } from 'node:timers/promises';
import type { BlindSpot, LoadQuery, LoadView } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { type Answer, parseMntr, repeat } from '@vivarium/observe';
import { HOUR_MS, MINUTE_MS } from '@vivarium/timeline';
import { ExpiringCache } from '../../base/expiring-cache.ts';
import type { ListReader } from '../../source/four-letter/ask-members.ts';
import type { LiveSource } from '../../source/source.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import { ClientRequests } from './client-requests.ts';
import { ClientWrites } from './client-writes.ts';
import { APART_MIN_MS, type NameClient } from './measurement.ts';
import { PathRequests } from './path-requests.ts';

const STEP_MS = 1_000;
const SPANS_MS = { '15m': 15 * MINUTE_MS, '1h': HOUR_MS, '6h': 6 * HOUR_MS };
/** Length of a measurement of writes, ms. */
const WRITES_MS = 10_000;
/** If the status poll has no newer answer to `mntr`, an open page asks by itself and so learns why, ms. */
const METRICS_LATE_MS = 30_000;
/** A request waits this long for the members, and then gets what is known, ms. */
const WAIT_MS = 1_000;

const METRICS: ListReader<ReadonlyMap<string, string>> = {
  word: 'mntr',
  text: parseMntr,
  json: (json) => new Map(Object.entries(json).map(([name, value]) => [`zk_${name}`, String(value)])),
};

export interface LoadMeterDeps {
  readonly source: Pick<LiveSource, 'status' | 'sessions' | 'transactions' | 'writer'>;
  readonly aliases: SessionAliases;
  readonly isOwn: (session: bigint) => boolean;
  readonly wallMs: () => number;
}

/**
 * Measures who causes the load. At rest it sends nothing: it uses the answers that the health checks and the status poll
 * get. While a page is open, it asks for those that are missing.
 */
export class LoadMeter {
  readonly #deps: LoadMeterDeps;
  readonly #requests: ClientRequests;
  readonly #paths: PathRequests;
  readonly #writes = new ClientWrites();
  readonly #used = new WeakSet<Answer>();
  readonly #asked: ExpiringCache<void>;
  readonly #stopSteps: () => void;
  readonly #unlisten: () => void;
  #blind: Record<'cons' | 'mntr', readonly BlindSpot[]> = { cons: [], mntr: [] };
  #consAtMs = Number.NEGATIVE_INFINITY;
  /** Start of the current measurement of writes; null while the tap is not in sync. */
  #writesFromMs: number | null = null;

  constructor(deps: LoadMeterDeps) {
    const { sessions, transactions, writer } = deps.source;
    this.#deps = deps;
    this.#requests = new ClientRequests(deps.isOwn);
    this.#paths = new PathRequests(writer.clients.own.reads);
    this.#asked = new ExpiringCache({ ttlMs: APART_MIN_MS, nowMs: deps.wallMs, read: () => this.#ask() });
    this.#unlisten = sessions.listen((_lines, _isWhole, { replies, blind }) => {
      this.#consAtMs = deps.wallMs();
      this.#blind.cons = blind;
      this.#requests.add(replies);
    });
    transactions.listen({
      before() {},
      after: (txn) => {
        if (this.#writesFromMs !== null) this.#writes.count(txn);
      },
    });
    this.#stopSteps = repeat(STEP_MS, () => this.#step());
  }

  /** Set `withIds` to include the real session ids, for users with the right to end sessions. */
  async view({ span = '15m', all }: LoadQuery, withIds: boolean): Promise<LoadView> {
    const { source, aliases, isOwn, wallMs } = this.#deps;
    const { transactions } = source;
    await Promise.race([this.#asked.get(), delay(WAIT_MS, undefined, { ref: false })]);
    const toMs = wallMs();
    const period = { fromMs: toMs - SPANS_MS[span], toMs };
    const name: NameClient = (id) => ({
      alias: aliases.of(id),
      id: withIds ? hex64(id) : null,
      own: isOwn(id),
    });
    const maySee = (path: string): boolean => transactions.reader?.maySee(path) === true;
    return {
      ...period,
      ...this.#requests.view(period, name, all === 'true'),
      ...this.#paths.view(period),
      writers: this.#writes.view(period, { name, addresses: this.#requests.addresses(), maySee }),
      hasTap: transactions.history !== null || transactions.reader !== null,
      blind: [...this.#blind.cons, ...this.#blind.mntr],
    };
  }

  close(): void {
    this.#stopSteps();
    this.#unlisten();
  }

  async #ask(): Promise<void> {
    const { source, wallMs } = this.#deps;
    const { sessions } = source;
    // One command after the other, because this host may be near `maxClientCnxns`.
    if (Math.abs(wallMs() - this.#consAtMs) >= APART_MIN_MS) await sessions.connections();
    const isLate = sessions.fourLetter.members.some(
      ({ id }) => this.#paths.ageOf(id, wallMs()) > METRICS_LATE_MS,
    );
    const isKnown = this.#paths.view({ fromMs: wallMs(), toMs: wallMs() }).paths !== null;
    const { replies, blind } =
      isLate || !isKnown ? await sessions.fourLetter.askAll(METRICS) : { replies: [], blind: [] };
    this.#blind.mntr = blind;
    for (const { member, list } of replies) this.#paths.add(member, list, wallMs());
    this.#measurePaths(wallMs());
  }

  #measurePaths(nowMs: number): void {
    this.#paths.dropStopped(this.#deps.source.status.viewModel.current.members);
    this.#paths.measure(nowMs);
  }

  #step(): void {
    const { status, sessions, transactions } = this.#deps.source;
    const nowMs = this.#deps.wallMs();
    for (const { id } of sessions.fourLetter.members) {
      const answer = status.mntr(id);
      if (answer?.outcome !== 'text' || this.#used.has(answer)) continue;
      this.#used.add(answer);
      if (this.#paths.ageOf(id, nowMs) >= APART_MIN_MS) this.#paths.add(id, parseMntr(answer.text), nowMs);
    }
    this.#measurePaths(nowMs);
    const fromMs = this.#writesFromMs;
    const isInSync = transactions.replica() !== null;
    const isValid = isInSync && fromMs !== null && nowMs >= fromMs;
    if (isValid && nowMs - fromMs < WRITES_MS) return;
    this.#writes.measure(isValid ? { fromMs, toMs: nowMs } : null);
    this.#writesFromMs = isInSync ? nowMs : null;
  }
}
