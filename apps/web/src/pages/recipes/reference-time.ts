import type { EnsembleView } from '@vivarium/contract';
import { useServerNowMs } from '../../shared/stores/clock.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';

/** Whether the ensemble has no leader or quorum, so that nobody can confirm that a lock is still held. */
export function isUnconfirmed(ensemble: EnsembleView | null): boolean {
  const kind = ensemble?.standing.verdict.kind;
  return kind === 'noQuorum' || kind === 'unreachable' || kind === 'electing';
}

export interface RecipeClock {
  /** Reference time for ages such as "held for 5 s", by the server's clock. */
  readonly nowMs: number;
  /** Whether the displayed data may be outdated. */
  readonly isOld: boolean;
  readonly isUnconfirmed: boolean;
  /** Whether the page shows a past point in time. */
  readonly isPast: boolean;
}

/**
 * Returns the reference time for ages such as "held for 5 s". For live data, this is the current time. If the data may
 * be outdated, it is `atMs`, the time of the last read. If the page shows the past, it is the time being viewed.
 */
export function useReferenceTime(atMs: number): RecipeClock {
  const isLive = useStream((state) => state.link.state === 'live');
  const unconfirmed = useStream((state) => isUnconfirmed(state.ensemble));
  const hasSession = useStream((state) => state.ensemble?.client.state === 'connected');
  const past = usePastMoment();
  const nowMs = useServerNowMs();
  if (past !== null) return { nowMs: atMs, isOld: false, isUnconfirmed: false, isPast: true };
  const isOld = !isLive || unconfirmed || !hasSession;
  return { nowMs: isOld ? atMs : Math.max(nowMs, atMs), isOld, isUnconfirmed: unconfirmed, isPast: false };
}
