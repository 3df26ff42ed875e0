import type { ManagedStore, StoredBackup } from './backup-store.ts';
import { listPieces, startOf } from './pieces.ts';
import { type Span, spansOf } from './spans.ts';

const RETENTION_MS = 60_000;

/** Keeps the spans of a store while its backups do not change, because pages poll and pieces number thousands. */
export class SpanCache {
  readonly #store: ManagedStore;
  #last: { readonly key: string; readonly atMs: number; readonly spans: readonly Span[] } | null = null;

  constructor(store: ManagedStore) {
    this.#store = store;
  }

  async of(backups: readonly StoredBackup[], nowMs: number): Promise<readonly Span[]> {
    const key = JSON.stringify(backups.map((each) => [each.manifest.id, each.records, each.damagedPieces]));
    if (this.#last?.key === key && Math.abs(nowMs - this.#last.atMs) < RETENTION_MS) return this.#last.spans;
    const pieces = backups.some((each) => startOf(each) !== null) ? await listPieces(this.#store) : [];
    this.#last = { key, atMs: nowMs, spans: spansOf(backups, pieces) };
    return this.#last.spans;
  }
}
