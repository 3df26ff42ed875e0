import { useLocation } from '@tanstack/react-router';
import { Menu } from 'lucide-react';
import { useState } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { LazyBoundary } from '../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../shared/ui/loading/lazy-component.tsx';
import { EntryLink, useCurrentEntry } from '../page-groups.tsx';
import { MENU, nameOfEntry } from '../pages.ts';
import css from './phone-tabs.module.css';

const MorePages = lazyComponent(async () => (await import('./more-pages.tsx')).MorePages);

const TABS = MENU.filter(({ isOnPhone }) => isOnPhone);
const CLASSES = { entry: css.tab, count: css.count };

/** Bottom tab bar on phones, with the main pages. The last tab opens the other pages and the settings. */
export function PhoneTabs() {
  const t = useTranslate();
  const address = useLocation({ select: ({ pathname }) => pathname });
  /** URL at which the page list was opened. Navigating away from this URL, even with Back, closes the list. */
  const [openOn, setOpenOn] = useState<string | null>(null);
  if (openOn !== null && openOn !== address) setOpenOn(null);
  const isElsewhere = useCurrentEntry()?.isOnPhone !== true;
  return (
    <nav aria-label={t('nav.label')} className={css.tabs}>
      {TABS.map((entry) => (
        <EntryLink key={nameOfEntry(entry)} entry={entry} classes={CLASSES} isInBar />
      ))}
      <button
        type="button"
        className={css.tab}
        aria-haspopup="dialog"
        data-current={isElsewhere}
        onClick={() => setOpenOn(address)}
      >
        <Menu size={20} />
        <span>{t('nav.more')}</span>
      </button>
      <LazyBoundary fallback={null}>
        {openOn === address ? <MorePages onClose={() => setOpenOn(null)} /> : null}
      </LazyBoundary>
    </nav>
  );
}
