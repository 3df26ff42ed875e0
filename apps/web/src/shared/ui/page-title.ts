import { useEffect } from 'react';
import { useTranslate } from '../i18n/language.ts';
import { useStore } from '../store.ts';
import { isQuorumLost, LOUD_TAG, live } from '../stores/live.ts';
import { useLabel } from '../stores/use-label.ts';

/** Sets the title of the browser tab, prefixed with a warning while the quorum is lost. */
export function usePageTitle(what: string): void {
  const t = useTranslate();
  const label = useLabel();
  const isLost = useStore(live, isQuorumLost);
  const tag = useStore(live, (now) => now.guard?.tag);
  const name = isLost ? `${t('title.noQuorum')} · ${label ?? ''}` : t('page.title');
  useEffect(() => {
    const title = isLost ? `${name} · ${what}` : `${what} · ${name}`;
    document.title = tag === LOUD_TAG ? `${tag} · ${title}` : title;
  }, [what, name, isLost, tag]);
}
