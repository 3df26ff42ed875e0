import type { MemberView } from '@vivarium/contract';
import { isMute } from '@vivarium/timeline';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useServerNowMs } from '../../shared/stores/clock.ts';

/** A member answers the reads of our session more often than it is polled. Its silence dates from the last of them. */
function silentSinceMs({ changes = [] }: MemberView): number {
  const index = changes.findLastIndex(({ state }) => !isMute(state));
  return index < 0 || changes[index]?.state === 'unknown' ? 0 : (changes[index + 1]?.sinceMs ?? 0);
}

export function Age({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const nowMs = useServerNowMs();
  if (member.thread === 'paused' && member.pausedUntilMs !== null) {
    const s = Math.max(0, Math.ceil((member.pausedUntilMs - nowMs) / 1_000));
    return <span>{t('member.pausedFor', { s })}</span>;
  }
  if (member.polledAtMs === null) return <span>{t('member.never')}</span>;
  const ageS = Math.floor((nowMs - Math.max(member.polledAtMs, silentSinceMs(member))) / 1_000);
  return <span>{ageS < 2 ? t('member.ageNow') : t('member.age', { s: ageS })}</span>;
}
