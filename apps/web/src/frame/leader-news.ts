import type { VerdictView } from '@vivarium/contract';
import { useEffect, useRef, useState } from 'react';
import { useTranslate } from '../shared/i18n/language.ts';
import { verdictSentence } from '../shared/member/verdict.tsx';
import { showsNoQuorum } from '../shared/stores/live.ts';
import { notify } from './notifications.ts';

/** How long the tab title keeps announcing a new leader once the tab is visible, ms. */
const SEEN_MS = 15_000;

/**
 * Shows a notification when the leader changes or the quorum is lost. A new leader is also announced in the tab title
 * until the user has seen the tab. The first leader after a page load is not announced.
 */
export function useLeaderNews(verdict: VerdictView | undefined): void {
  const t = useTranslate();
  const leader = useRef<string | null>(null);
  const wasLost = useRef(false);
  const [news, setNews] = useState<string | null>(null);
  useEffect(() => {
    if (verdict === undefined || verdict.kind === 'unknown') return;
    const isLost = showsNoQuorum(verdict);
    if (isLost && !wasLost.current && leader.current !== null)
      notify(t('title.noQuorum'), verdictSentence(verdict, t));
    wasLost.current = isLost;
    if (verdict.kind !== 'led') return;
    const { leaderName } = verdict;
    if (leader.current !== null && leader.current !== leaderName) {
      const text = t('title.newLeader', { name: leaderName });
      setNews(text);
      notify(text, verdictSentence(verdict, t));
    }
    leader.current = leaderName;
  }, [verdict, t]);
  useEffect(() => {
    if (news === null) return;
    const start = `${news} · `;
    document.title = start + document.title;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const follow = () => {
      clearTimeout(timer);
      if (document.visibilityState === 'visible') timer = setTimeout(() => setNews(null), SEEN_MS);
    };
    document.addEventListener('visibilitychange', follow);
    follow();
    return () => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', follow);
      if (document.title.startsWith(start)) document.title = document.title.slice(start.length);
    };
  }, [news]);
}
