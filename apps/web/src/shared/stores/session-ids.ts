import { fetchSessionIds } from '../api/sessions.ts';
import { sourceHas } from '../source.ts';
import { createStore, useStore } from '../store.ts';

const ALIAS = /^s-[0-9a-f]{8}$/;
const ALIASES_PER_REQUEST = 200;
/** An alias whose id the server did not return is not asked for again within this time, ms. */
const AGAIN_MS = 60_000;

const ids = createStore<ReadonlyMap<string, string>>(new Map());
const askedAtMs = new Map<string, number>();
const waiting: string[] = [];

/**
 * Returns a function that turns a session's alias into the id that the servers' logs use. It returns the alias until the
 * id has arrived, and to users who may not see ids. Links must keep the alias, because an id is a credential.
 */
export function useSessionId(): (alias: string) => string {
  const knownIds = useStore(ids, (state) => state);
  return (alias) => {
    if (!knownIds.has(alias) && ALIAS.test(alias) && sourceHas('sessions')) ask(alias);
    return knownIds.get(alias) ?? alias;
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
  // After a failure the aliases stay, which also name the sessions. The frame reports a lost connection.
  const answer = await fetchSessionIds(aliases).catch(() => null);
  const pairs = aliases.flatMap((alias, index) =>
    answer?.ids[index] ? [[alias, answer.ids[index]] as const] : [],
  );
  if (pairs.length > 0) ids.set(new Map([...ids.get(), ...pairs]));
}
