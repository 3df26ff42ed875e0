import type { SessionView } from '@vivarium/contract';
import { useClockValue } from '../../shared/stores/clock.ts';
import { isLeaderless, useStream } from '../../shared/stores/stream-store.ts';
import { expiresInS } from './answers.ts';
import { useSessionTexts } from './en.ts';

export interface ExpiresInProps {
  readonly session: SessionView;
  readonly readAtMs: number;
}

/** Shows the seconds until a session expires; a dash if that is unknown or there is no leader to expire it. */
export function ExpiresIn({ session, readAtMs }: ExpiresInProps) {
  const t = useSessionTexts();
  const hasNoLeader = useStream(isLeaderless);
  const leftS = useClockValue((nowMs) => expiresInS(session, readAtMs, nowMs) ?? -1);
  if (leftS < 0 || hasNoLeader) return '—';
  return leftS === 0 ? t('expiring') : t('expiresIn', { s: leftS });
}
