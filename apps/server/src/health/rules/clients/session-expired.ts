import { hostOf } from '@vivarium/contract';
import type { Gap } from '../../engine/collector.ts';
import { defineRule, type Found } from '../../engine/rule.ts';
import { aboutClient, aboutEnsemble } from '../../engine/subjects.ts';
import { mntr } from '../../facts/mntr.ts';
import { isOverdue, type SessionEnd, type SessionEnds, sessionEnds } from '../../facts/session-ends.ts';
import { sessions } from '../../facts/sessions.ts';
import { status } from '../../facts/status.ts';
import { say } from './say.ts';

/** A short run of `doctor` waits for a silent session that expires within this time, ms. */
const AWAITED_MS = 12_000;
const SEARCH = "grep 'Expiring session' zookeeper*.log";

export const sessionExpired = defineRule({
  id: 'session-expired',
  level: 'soon',
  title: say((t) => t.sessionExpired.title),
  when: 'the session of a client that was still connected expired in the last 10 minutes; advice for other expiries',
  alert: { forMs: 0, calmMs: 60_000 },
  needs: { sessionEnds, status },
  uses: { sessions, mntr },
  check({ sessionEnds: signs, status: { members }, sessions: listed }, context) {
    if (signs.ends === null && signs.expired === null) {
      const gaps = [...context.gapsOf(sessions), ...context.gapsOf(mntr)];
      return { gaps: gaps.length > 0 ? gaps : [{ reason: say((t) => t.silentSession.noExpiries) }] };
    }
    const expired = confirmed(signs);
    const hosts = new Map<string, SessionEnd[]>();
    for (const end of expired) {
      if (end.isOwn || end.address === null) continue;
      hosts.set(hostOf(end.address), [...(hosts.get(hostOf(end.address)) ?? []), end]);
    }
    const found = [...hosts].map(([host, ends]) => ofHost(host, ends));
    const explained = expired.filter(({ isOwn, address }) => isOwn || address !== null).length;
    const counted = signs.expired?.reduce((sum, { by }) => sum + by, 0) ?? expired.length;
    if (counted > explained) {
      const value = counted - explained;
      const words = say((t) => t.sessionExpired.unnamed(value));
      found.push({ ...aboutEnsemble(members), level: 'advice', value, words, copy: SEARCH });
    }
    const isCheckUp = Number.isFinite(context.waitMs(Number.POSITIVE_INFINITY));
    const atMs = listed?.expiriesAtMs ?? 0;
    const isAwaited = listed?.sessions.some(
      (each) => !each.isOwn && isOverdue(each, atMs) && (each.expiresMs ?? 0) - atMs < AWAITED_MS,
    );
    const gaps: Gap[] = [];
    if (isCheckUp && isAwaited && found.length === 0)
      gaps.push({ reason: say((t) => t.sessionExpired.awaited), isPending: true });
    return { found, gaps };
  },
});

/** Returns the sessions that have expired rather than been closed. */
function confirmed({ ends, expired }: SessionEnds): SessionEnd[] {
  const together = new Map<number, number>();
  for (const { atMs } of ends ?? []) together.set(atMs, (together.get(atMs) ?? 0) + 1);
  return (ends ?? []).filter(({ fromMs, atMs, wasSilent }) => {
    if (expired === null) return wasSilent;
    const meanwhile = expired.filter((each) => each.atMs >= fromMs && each.fromMs <= atMs);
    const count = meanwhile.reduce((sum, { by }) => sum + by, 0);
    return count >= (wasSilent ? 1 : (together.get(atMs) ?? 1));
  });
}

function ofHost(host: string, ends: readonly SessionEnd[]): Found {
  const wasPaused = ends.some((each) => each.wasPaused);
  const facts = {
    host,
    n: ends.length,
    wasPaused,
    timeoutMs: ends.at(-1)?.timeoutMs ?? null,
    ephemerals: ends.reduce((sum, { ephemerals }) => sum + ephemerals, 0),
  };
  return {
    ...aboutClient(host),
    // Every process that is killed leaves a session to expire.
    level: wasPaused ? 'soon' : 'advice',
    value: ends.length,
    words: say((t) => t.sessionExpired.found(facts)),
    copy: SEARCH,
  };
}
