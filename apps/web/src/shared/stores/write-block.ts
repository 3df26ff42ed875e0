import type { EnsembleView } from '@vivarium/contract';
import { type Key, type Translate, useTranslate } from '../i18n/language.ts';
import { useStore } from '../store.ts';
import { type Live, live } from './live.ts';

type Block = Extract<Key, `write.${string}`>;

/** Returns the translation key of the reason why writing is blocked; null if writing is allowed. */
export function writeBlockOf({ link, ensemble, guard }: Live): Block | null {
  if (link.state !== 'live') return 'write.noServer';
  if (guard?.doubt !== undefined) return 'write.otherTree';
  // If `unlockedUntilMs` is set, writes are temporarily unlocked. There is no need to compare it with the clock,
  // because the server sends an update as soon as that time has passed.
  if (guard?.mode === 'locked' && guard.unlockedUntilMs === null) return 'write.locked';
  if (ensemble === null) return 'write.noSession';
  return ofStanding(ensemble) ?? (ensemble.client.state === 'connected' ? null : 'write.noSession');
}

function ofStanding({ standing }: EnsembleView): Block | null {
  switch (standing.verdict.kind) {
    case 'electing':
      return 'write.electing';
    case 'noQuorum':
    case 'unreachable':
      return 'write.noQuorum';
    default:
      return null;
  }
}

/** Returns whether displayed data can no longer be updated, because there is no quorum. */
export function isReadingOff({ link, ensemble }: Live): boolean {
  const kind = ensemble?.standing.verdict.kind;
  return link.state === 'live' && (kind === 'noQuorum' || kind === 'unreachable');
}

/** Returns why writing is blocked, as text for disabled controls; null if it is allowed. */
export function useWriteBlock(): string | null {
  const t: Translate = useTranslate();
  const block = useStore(live, writeBlockOf);
  return block === null ? null : t(block);
}
