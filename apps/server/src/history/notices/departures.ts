import { type AttentionItem, hostOf, type NoticeFacts } from '@vivarium/contract';
import type { EndOf } from '../../features/recipes/reign-end.ts';

/** Uncertainty of an expiry time that was read from `dump`, ms. */
const EARLY_MS = 3_000;
/** How long after its expiry time a silent session is remembered, ms. */
const KEPT_MS = 60_000;

export type Departure = Pick<Extract<NoticeFacts, { what: 'left' }>, 'how' | 'host'>;

/** Finds out why a member left its group: from the transactions, or else from the warning that its client was silent. */
export class Departures {
  readonly #endOf: EndOf;
  readonly #silent = new Map<string, { readonly address: string | null; readonly expiresMs: number }>();

  constructor(endOf: EndOf) {
    this.#endOf = endOf;
  }

  /** Takes the current list of problems. */
  note(items: readonly AttentionItem[], nowMs: number): void {
    const before = new Map(this.#silent);
    // A warning that ends before the expiry time means that the client is back.
    for (const [alias, { expiresMs }] of before) if (!isAround(expiresMs, nowMs)) this.#silent.delete(alias);
    for (const item of items) {
      if (item.code !== 'sessionSilent') continue;
      const address = item.address ?? before.get(item.alias)?.address ?? null;
      this.#silent.set(item.alias, { address, expiresMs: item.expiresMs });
    }
  }

  /** @param session alias of the session that held the znode at `path` until `atMs` */
  of(path: string, session: string, atMs: number): Departure {
    const silent = this.#silent.get(session);
    const isDue = silent !== undefined && isAround(silent.expiresMs, atMs);
    const how = this.#endOf({ path, session, token: '0x0' })?.how ?? (isDue ? 'silent' : undefined);
    const address = silent?.address ?? null;
    return { ...(how === undefined ? {} : { how }), ...(address === null ? {} : { host: hostOf(address) }) };
  }
}

function isAround(expiresMs: number, atMs: number): boolean {
  return atMs >= expiresMs - EARLY_MS && atMs <= expiresMs + KEPT_MS;
}
