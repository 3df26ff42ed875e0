import { fetchSessionIds } from '../api/sessions.ts';
import { useTranslate } from '../i18n/language.ts';
import { sourceHas } from '../source.ts';
import { createStore, useStore } from '../store.ts';

const ALIAS = /^s-[0-9a-f]{8}$/;
const ALIASES_PER_REQUEST = 200;
/** An alias whose id the server did not return is not asked for again within this time, ms. */
const AGAIN_MS = 60_000;

/** The id of each alias that was asked for; null if the server did not return one. */
const ids = createStore<ReadonlyMap<string, string | null>>(new Map());
/** Numbers that tell the sessions without an id apart while this page is open. */
const ordinals = new Map<string, number>();
const askedAtMs = new Map<string, number>();
const waiting: string[] = [];

/**
 * Returns a function that turns a session's alias into the id that the servers' logs use, or into a placeholder for users
 * who may not see ids. The page never shows an alias, but links must keep it, because an id is a credential.
 */
export function useSessionId(): (alias: string) => string {
  const t = useTranslate();
  const knownIds = useStore(ids, (state) => state);
  return (alias) => {
    const id = ALIAS.test(alias) ? knownIds.get(alias) : alias;
    if (typeof id === 'string') return id;
    if (sourceHas('sessions')) {
      ask(alias);
      if (id === undefined) return '…';
    }
    const n = ordinals.get(alias) ?? ordinals.size + 1;
    ordinals.set(alias, n);
    return t('session.noId', { n });
  };
}

/** Collects the aliases of one render, so that they share a request. */
function ask(alias: string): void {
  const nowMs = performance.now();
  if (nowMs - (askedAtMs.get(alias) ?? -AGAIN_MS) < AGAIN_MS) return;
  askedAtMs.set(alias, nowMs);
  if (waiting.push(alias) > 1) return;
  queueMicrotask(() => {
    while (waiting.length > 0) void fetchIds(waiting.splice(0, ALIASES_PER_REQUEST));
  });
}

async function fetchIds(aliases: readonly string[]): Promise<void> {
  // The frame reports a lost connection, and the ids are asked for again.
  const answer = await fetchSessionIds(aliases).catch(() => null);
  const next = new Map(ids.get());
  for (const [index, alias] of aliases.entries())
    next.set(alias, answer?.ids[index] ?? next.get(alias) ?? null);
  ids.set(next);
}
