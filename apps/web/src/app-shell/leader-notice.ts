import type { VerdictView } from '@vivarium/contract';
import { useEffect, useRef } from 'react';
import { useTranslate } from '../shared/i18n/language.ts';
import { verdictSentence } from '../shared/member/verdict.ts';
import { useStore } from '../shared/store.ts';
import { useShortenNames } from '../shared/stores/member-names.ts';
import { showsNoQuorum, streamStore } from '../shared/stores/stream-store.ts';
import { titleNotice } from '../shared/ui/layout/page-title.ts';
import { notify } from './notifications.ts';

/** How long the tab title keeps announcing a new leader once the tab is visible, ms. */
const SEEN_MS = 15_000;

/**
 * Shows a notification when the leader changes or the quorum is lost. A new leader is also announced in the tab title
 * until the user has seen the tab. The first leader after a page load is not announced.
 */
export function useLeaderNotice(verdict: VerdictView | undefined): void {
  const t = useTranslate();
  const shorten = useShortenNames();
  const leader = useRef<string | null>(null);
  const wasLost = useRef(false);
  const notice = useStore(titleNotice, (state) => state);
  useEffect(() => {
    if (verdict === undefined || verdict.kind === 'unknown') return;
    const epoch = streamStore.get().ensemble?.standing.epoch;
    const isLost = showsNoQuorum(verdict);
    if (isLost && !wasLost.current && leader.current !== null)
      notify(`no quorum ${epoch}`, t('title.noQuorum'), verdictSentence(verdict, t));
    wasLost.current = isLost;
    if (verdict.kind !== 'led') return;
    const { leaderName } = verdict;
    if (leader.current !== null && leader.current !== leaderName) {
      const text = t('title.newLeader', { name: shorten(leaderName) });
      titleNotice.set(text);
      notify(`leader ${leaderName} ${epoch}`, text, verdictSentence(verdict, t));
    }
    leader.current = leaderName;
  }, [verdict, t, shorten]);
  useEffect(() => {
    if (notice === null) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const follow = () => {
      clearTimeout(timer);
      if (document.visibilityState === 'visible') timer = setTimeout(() => titleNotice.set(null), SEEN_MS);
    };
    document.addEventListener('visibilitychange', follow);
    follow();
    return () => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', follow);
    };
  }, [notice]);
}
