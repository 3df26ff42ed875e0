import { type Query, useQueryClient } from '@tanstack/react-query';
import type { Change } from '@vivarium/contract';
import { useEffect, useEffectEvent } from 'react';
import { cachedQuery, hashOf, type KeyedQuery } from '../api/query-client.ts';
import { changeEmitter } from './changes.ts';
import { streamStore } from './stream-store.ts';
import { ZnodeView } from './znode-view.ts';

/** The messages after which any summary may be outdated. */
const CHANGE_MESSAGES = ['event', 'health', 'notices', 'job', 'guard', 'failover', 'dataSources'] as const;
/** The server may need this long to judge and record what it has announced, ms. */
const SETTLE_MS = 15_000;
/** A summary also changes with time alone, and with what no message announces. It is never older than this, ms. */
const QUIET_MS = 60_000;
/** The read after an urgent change waits this long for further ones, and for the server to record them, ms. */
const GATHER_MS = 1_000;

export interface SummaryNeed {
  /** Longest time from any news to the next read, ms. */
  readonly intervalMs: number;
  /** Chooses the changes that must show within a second. */
  readonly isUrgent?: (change: Change) => boolean;
  /** Set if no message announces what the reader waits for. */
  readonly isPolled?: boolean;
}

/** Whether the stream reports the changes of all znodes, and not only of those in view. */
const areAllChangesReported = (): boolean => streamStore.get().ensemble?.watchKind === 'recursive watch';

/** The view of a summary whose znodes the page cannot name, such as the list of applications. Its readers share it. */
export class SummaryView {
  readonly #view: ZnodeView;
  readonly #needs = new Set<SummaryNeed>();
  #unsubscribe: (() => void)[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #readAtMs = Number.NEGATIVE_INFINITY;
  #changedAtMs = 0;
  #urgentAtMs: number | null = null;

  /** @param read shows its own failure, and rejects then */
  constructor(read: () => Promise<unknown>) {
    this.#view = new ZnodeView(() => ({
      onMissed: () => this.#notice(true),
      read: async (_, signal) => {
        this.#readAtMs = Date.now();
        this.#urgentAtMs = null;
        this.#schedule();
        await read().catch(() => this.#notice(false));
        // A read is aborted when the last reader leaves, and the next reader must not wait for its result.
        if (signal.aborted) this.#notice(true);
      },
    }));
  }

  /**
   * Keeps the summary current until the returned function is called.
   * @param readAtMs when it was last read without this view
   */
  follow(need: SummaryNeed, readAtMs = Number.NEGATIVE_INFINITY): () => void {
    if (this.#needs.size === 0) this.#start();
    this.#needs.add(need);
    this.#readAtMs = Math.max(this.#readAtMs, readAtMs);
    // The first request may only start the server's own reading.
    this.#notice(false);
    return () => {
      this.#needs.delete(need);
      if (this.#needs.size === 0) for (const end of this.#unsubscribe.splice(0)) end();
      this.#schedule();
    };
  }

  #start(): void {
    const isUrgent = (change: Change): boolean => [...this.#needs].some((need) => need.isUrgent?.(change));
    this.#view.show({});
    document.addEventListener('visibilitychange', this.#schedule);
    this.#unsubscribe = [
      ...CHANGE_MESSAGES.map((kind) => changeEmitter.on(kind, (change) => this.#notice(isUrgent(change)))),
      // The outline also changes while its rates of writes fall, which is no news.
      changeEmitter.on('outline', (change) => isUrgent(change) && this.#notice(true)),
      () => document.removeEventListener('visibilitychange', this.#schedule),
      () => this.#view.hide(),
    ];
  }

  #notice(isUrgent: boolean): void {
    this.#changedAtMs = Date.now();
    if (isUrgent) this.#urgentAtMs ??= this.#changedAtMs + GATHER_MS;
    this.#schedule();
  }

  readonly #schedule = (): void => {
    clearTimeout(this.#timer);
    const needs = [...this.#needs];
    if (needs.length === 0 || document.visibilityState === 'hidden') return;
    // If the clock was set back, the age of the last read is unknown, and an urgent one must not wait.
    if (this.#readAtMs > Date.now()) this.#readAtMs = Number.NEGATIVE_INFINITY;
    if (this.#urgentAtMs !== null) this.#urgentAtMs = Math.min(this.#urgentAtMs, Date.now() + GATHER_MS);
    const isQuiet = areAllChangesReported() && this.#readAtMs >= this.#changedAtMs + SETTLE_MS;
    const waits = needs.map(({ intervalMs, isPolled }) => (isQuiet && !isPolled ? QUIET_MS : intervalMs));
    const dueInMs = (this.#urgentAtMs ?? this.#readAtMs + Math.min(...waits)) - Date.now();
    this.#timer = setTimeout(() => void this.#view.reload(), Math.max(0, dueInMs));
  };
}

const viewsOfQueries = new WeakMap<Query, SummaryView>();

/** Keeps the query of a summary current while the component is mounted. Null turns that off. */
export function useSummaryView(query: KeyedQuery, need: SummaryNeed | null): void {
  const queries = useQueryClient();
  const isUrgent = useEffectEvent((change: Change) => need?.isUrgent?.(change) === true);
  const { intervalMs, isPolled = false } = need ?? {};
  // biome-ignore lint/correctness/useExhaustiveDependencies: the hash stands for the query.
  useEffect(() => {
    const cached = cachedQuery(queries, query);
    if (cached === undefined || intervalMs === undefined) return;
    // A first request is never cancelled, because the page has nothing else to show.
    const read = () => cached.fetch(undefined, { cancelRefetch: cached.state.data != null });
    const view = viewsOfQueries.get(cached) ?? new SummaryView(read);
    viewsOfQueries.set(cached, view);
    const { fetchStatus, dataUpdatedAt } = cached.state;
    return view.follow(
      { intervalMs, isUrgent, isPolled },
      fetchStatus === 'idle' ? dataUpdatedAt : Date.now(),
    );
  }, [queries, hashOf(query), intervalMs, isPolled]);
}
