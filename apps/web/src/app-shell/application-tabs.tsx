import { Link, useNavigate, useSearch } from '@tanstack/react-router';
import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { useApplicationsTexts } from '../pages/applications/en.ts';
import {
  type ApplicationListItem,
  useSortedApplications,
} from '../pages/applications/use-sorted-applications.ts';
import { useFindingTexts } from '../shared/health/en.ts';
import { currentEnsemble } from '../shared/http/address.ts';
import { useTranslate } from '../shared/i18n/language.ts';
import { escapeInvisible } from '../shared/path.ts';
import tabsCss from '../shared/ui/controls/tabs.module.css';
import { useCombobox } from '../shared/ui/controls/use-combobox.ts';
import { StatusIcon } from '../shared/ui/notes/status.tsx';
import { Popup, type PopupProps, usePopup } from '../shared/ui/overlays/popup.tsx';
import css from './application-tabs.module.css';
import { Count } from './page-groups.tsx';
import { linkTo, type Page } from './pages.ts';

/** From this many applications on, a list with a filter replaces the tabs. */
const LIST_FROM = 8;

const linkOf = (app: string) =>
  ({ to: '/c/$conn/applications', params: { conn: currentEnsemble }, search: { app } }) as const;

interface ApplicationTabsProps {
  /** The page that the last tab opens. */
  readonly recipes: Page;
  readonly isOnRecipes: boolean;
}

/** A tab for the list, one for each application that was found, then Recipes. */
export function ApplicationTabs({ recipes, isOnRecipes }: ApplicationTabsProps) {
  const t = useTranslate();
  const tApplications = useApplicationsTexts();
  const { listed = [] } = useSortedApplications();
  const { app } = useSearch({ strict: false });
  return (
    <nav aria-label={t('nav.tabs', { name: t('nav.applications') })} className={`${tabsCss.tabs} ${css.row}`}>
      <Link
        to="/c/$conn/applications"
        params={{ conn: currentEnsemble }}
        activeOptions={{ exact: true }}
        aria-current={app === undefined && !isOnRecipes ? 'page' : undefined}
      >
        {tApplications('all')}
      </Link>
      {listed.length >= LIST_FROM ? (
        <Chooser listed={listed} current={listed.find(({ id }) => id === app)} />
      ) : (
        listed.map((each) => (
          <Link
            key={each.id}
            {...linkOf(each.id)}
            title={escapeInvisible(each.root)}
            aria-current={each.id === app ? 'page' : undefined}
          >
            <Face of={each} hasRoot={each.isNameShared} />
          </Link>
        ))
      )}
      <Link {...linkTo(recipes)} aria-current={isOnRecipes ? 'page' : undefined}>
        {t(recipes.name)}
        <Count of={recipes} />
      </Link>
    </nav>
  );
}

function Face({ of, hasRoot }: { readonly of: ApplicationListItem; readonly hasRoot: boolean }) {
  const t = useFindingTexts();
  const { level, isPending, name, root } = of;
  return (
    <>
      {level === null ? null : <StatusIcon level={isPending ? 'unknown' : level} />}
      {name}
      {hasRoot ? <span className={`mono ${css.root}`}>{escapeInvisible(root)}</span> : null}
      {level === null ? null : (
        <span className="unseen"> ({t(isPending ? 'pending' : `level.${level}`)})</span>
      )}
    </>
  );
}

function Chooser({
  listed,
  current,
}: {
  readonly listed: readonly ApplicationListItem[];
  readonly current: ApplicationListItem | undefined;
}) {
  const t = useApplicationsTexts();
  const { button, popup } = usePopup();
  const marked = listed.filter(({ level, isPending }) => level !== null && !isPending).length;
  return (
    <>
      <button type="button" aria-current={current && 'page'} {...button}>
        {current && <Face of={current} hasRoot={current.isNameShared} />}
        <span className="soft cut">{t('chooser', { n: listed.length, marked })}</span>
        <ChevronDown size={13} />
      </button>
      {popup && <Choices {...popup} listed={listed} />}
    </>
  );
}

function Choices({
  listed,
  ...popup
}: Pick<PopupProps, 'at' | 'onClose'> & { readonly listed: readonly ApplicationListItem[] }) {
  const t = useTranslate();
  const tApplications = useApplicationsTexts();
  const navigate = useNavigate();
  const [text, setText] = useState('');
  // Those with findings come first, in an order that stays while the list is open.
  const [marked] = useState(() => new Set(listed.filter(({ level }) => level !== null).map(({ id }) => id)));
  const words = text.toLowerCase().match(/\S+/g) ?? [];
  const rows = listed
    .filter(({ name, root }) => words.every((word) => `${name} ${root}`.toLowerCase().includes(word)))
    .sort((a, b) => Number(marked.has(b.id)) - Number(marked.has(a.id)));
  const open = ({ id }: ApplicationListItem): void => {
    popup.onClose();
    void navigate(linkOf(id));
  };
  const box = useCombobox(rows, setText, open);
  return (
    <Popup {...popup} label={t('nav.applications')} className={css.popup}>
      <input
        {...box.input}
        value={text}
        aria-label={tApplications('chooser.filter')}
        placeholder={tApplications('chooser.filter')}
      />
      {/* biome-ignore lint/a11y/useAriaPropsSupportedByRole: the role is among the spread properties. */}
      <div {...box.list} aria-label={t('nav.applications')} className={css.list} tabIndex={-1}>
        {rows.map((each, nth) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents lint/a11y/noStaticElementInteractions: the field handles the keys.
          <div key={each.id} {...box.option(nth)} onClick={() => open(each)}>
            <Face of={each} hasRoot />
          </div>
        ))}
      </div>
      {rows.length === 0 ? <p className="soft">{tApplications('chooser.none')}</p> : null}
    </Popup>
  );
}
