import { useEffect, useLayoutEffect } from 'react';
import { useTranslate } from '../../i18n/language.ts';
import { createStore, useStore } from '../../store.ts';
import { isQuorumLost, LOUD_TAG, urgentCountOf, useStream } from '../../stores/stream-store.ts';
import { useEnsembleLabel } from '../../stores/use-ensemble-label.ts';

/** News that precedes the title for a while, such as the name of a new leader. */
export const titleNotice = createStore<string | null>(null);

/** The name of the open page. */
export const pageName = createStore('Vivarium');

/** Sets the title of the browser tab. It begins with a lost quorum, news, or the number of urgent problems. */
export function usePageTitle(what: string): void {
  const t = useTranslate();
  const label = useEnsembleLabel();
  const isLost = useStream(isQuorumLost);
  const n = useStream(urgentCountOf);
  const change = useStore(titleNotice, (state) => state);
  const tag = useStream((state) => state.guard?.tag);
  const parts = isLost
    ? [t('title.noQuorum'), label, what]
    : [change ?? (n > 0 && t('title.problems', { n })), what, t('page.title')];
  const title = [tag === LOUD_TAG && tag, ...parts].filter(Boolean).join(' · ');
  useLayoutEffect(() => pageName.set(what), [what]);
  useEffect(() => {
    document.title = title;
  }, [title]);
}
