import { Link } from '@tanstack/react-router';
import { memo } from 'react';
import { formatCount } from '../shared/i18n/format.ts';
import { type Key, useLanguage, useTranslate } from '../shared/i18n/language.ts';
import { PAGES, type PageEntry, type PageGroup, pageKeyOf, paramsOf } from './pages.ts';
import { usePageCounts } from './use-page-counts.ts';

const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;
const GROUPS: readonly { readonly group: PageGroup; readonly name: Key | null }[] = [
  { group: 'main', name: null },
  { group: 'wild', name: 'rail.wild' },
  { group: 'record', name: 'rail.record' },
  { group: 'tools', name: 'rail.tools' },
];

/** CSS module with the classes `group`, `title`, `entry`, `name` and `count`. */
type Look = Readonly<Record<string, string>>;

/** Navigation menu: links to all pages, arranged in groups. */
export function PageGroups({ look }: { readonly look: Look }) {
  const t = useTranslate();
  const counts = usePageCounts();
  return GROUPS.map(({ group, name }) => (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset groups controls, not links.
    <div key={group} role="group" aria-label={name === null ? undefined : t(name)} className={look.group}>
      {name === null ? null : (
        <span className={`label ${look.title}`} aria-hidden="true">
          {t(name)}
        </span>
      )}
      {PAGES.filter((page) => page.group === group).map((page) => (
        <Entry key={pageKeyOf(page)} page={page} count={counts.get(pageKeyOf(page))} look={look} />
      ))}
    </div>
  ));
}

interface EntryProps {
  readonly page: PageEntry;
  readonly count: number | undefined;
  readonly look: Look;
}

/** Link to one page. Memoised, because the counts are recomputed on every member update. */
const Entry = memo(function Entry({ page, count, look }: EntryProps) {
  const t = useTranslate();
  const language = useLanguage();
  const { to, name, letter, icon: Icon } = page;
  return (
    <Link
      to={to}
      params={paramsOf(page)}
      className={look.entry}
      // The Overview link needs an exact match, because its URL is a prefix of every other page's URL.
      activeOptions={{ includeSearch: false, exact: to === '/c/$conn' }}
      title={letter === null ? t(name) : `${t(name)} (G ${letter})`}
    >
      <Icon {...ICON} />
      <span className={look.name}>{t(name)}</span>
      {count === undefined ? null : (
        <span className={`mono ${look.count}`}>{formatCount(count, language)}</span>
      )}
    </Link>
  );
});
