import { Link, useLocation } from '@tanstack/react-router';
import { Menu } from 'lucide-react';
import { lazy, useState } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { fetched } from '../../shared/ui/fetched.ts';
import { Part } from '../../shared/ui/part.tsx';
import { PAGES, paramsOf } from '../pages.ts';
import css from './phone-tabs.module.css';

const MorePages = lazy(async () => ({
  default: (await fetched(() => import('./more-pages.tsx'))).MorePages,
}));

const ICON = { size: 20, strokeWidth: 1.6, 'aria-hidden': true } as const;
const TABS = ['/c/$conn', '/c/$conn/tree', '/c/$conn/activity', '/c/$conn/ensemble'].flatMap((to) =>
  PAGES.filter((page) => page.to === to),
);

/** Bottom tab bar on phones, with the main pages. The last tab opens the other pages and the settings. */
export function PhoneTabs() {
  const t = useTranslate();
  const address = useLocation({ select: ({ pathname }) => pathname });
  /** URL at which the page list was opened. Navigating away from this URL, even with Back, closes the list. */
  const [openOn, setOpenOn] = useState<string | null>(null);
  if (openOn !== null && openOn !== address) setOpenOn(null);
  const isElsewhere = !/^\/c\/[^/]+(\/(tree|activity|ensemble))?\/?$/.test(address);
  return (
    <nav aria-label={t('nav.label')} className={css.tabs}>
      {TABS.map((page) => (
        <Link
          key={page.to}
          to={page.to}
          params={paramsOf(page)}
          className={css.tab}
          activeOptions={{ includeSearch: false, exact: page.to === '/c/$conn' }}
        >
          <page.icon {...ICON} />
          <span>{t(page.name)}</span>
        </Link>
      ))}
      <button
        type="button"
        className={css.tab}
        aria-haspopup="dialog"
        data-current={isElsewhere}
        onClick={() => setOpenOn(address)}
      >
        <Menu {...ICON} />
        <span>{t('nav.more')}</span>
      </button>
      <Part fallback={null}>{openOn === address ? <MorePages onClose={() => setOpenOn(null)} /> : null}</Part>
    </nav>
  );
}
