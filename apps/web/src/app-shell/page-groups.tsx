import { Link, useLocation } from '@tanstack/react-router';
import { formatCount } from '../shared/i18n/format.ts';
import { type MessageKey, useTranslate } from '../shared/i18n/language.ts';
import { useStore } from '../shared/store.ts';
import { lastTreeLocation } from '../shared/stores/last-tree-location.ts';
import { useStream } from '../shared/stores/stream-store.ts';
import { Status } from '../shared/ui/notes/status.tsx';
import { linkBack } from './link-back.ts';
import { entryOf, type MenuEntry, type MenuGroup, nameOfEntry, type Page, pageAt } from './pages.ts';

const GROUPS: readonly { readonly group: MenuGroup; readonly name: MessageKey | null }[] = [
  { group: 'main', name: null },
  { group: 'diagnose', name: 'rail.diagnose' },
  { group: 'tools', name: 'rail.tools' },
];

/** CSS module with the classes `group`, `title`, `entry`, `name` and `count`. */
type MenuClasses = Readonly<Record<string, string | undefined>>;

/** Links to entries of the menu, arranged in groups. */
export function PageGroups({
  entries,
  classes,
}: {
  readonly entries: readonly MenuEntry[];
  readonly classes: MenuClasses;
}) {
  const t = useTranslate();
  return GROUPS.filter(({ group }) => entries.some((entry) => entry.group === group)).map(
    ({ group, name }) => (
      // biome-ignore lint/a11y/useSemanticElements: a fieldset groups controls, not links.
      <div
        key={group}
        role="group"
        aria-label={name === null ? undefined : t(name)}
        className={classes.group}
      >
        {name === null ? null : (
          <span className={`label ${classes.title}`} aria-hidden="true">
            {t(name)}
          </span>
        )}
        {entries
          .filter((entry) => entry.group === group)
          .map((entry) => (
            <EntryLink key={nameOfEntry(entry)} entry={entry} classes={classes} />
          ))}
      </div>
    ),
  );
}

/** Returns the entry of the menu that the address belongs to. */
export function useCurrentEntry(): MenuEntry | undefined {
  return useLocation({ select: (location) => entryOf(pageAt(location)) });
}

interface EntryLinkProps {
  readonly entry: MenuEntry;
  readonly classes: MenuClasses;
  /** In the bottom bar of phones, which has larger icons. */
  readonly isInBar?: boolean;
}

/** Link to the first page of an entry. It is marked as current on all pages of the entry. */
export function EntryLink({ entry, classes, isInBar = false }: EntryLinkProps) {
  const t = useTranslate();
  const name = t(nameOfEntry(entry));
  const [page] = entry.pages;
  const location = useStore(lastTreeLocation, (state) => (page.to === '/c/$conn/tree' ? state : undefined));
  return (
    <Link
      {...linkBack(page, location)}
      className={classes.entry}
      // Match exactly, because the Overview's URL is a prefix of every other page's URL.
      activeOptions={{ includeSearch: false, exact: true }}
      aria-current={useCurrentEntry() === entry ? 'page' : undefined}
      title={page.letter === undefined ? name : `${name} (G ${page.letter})`}
    >
      <entry.icon size={isInBar ? 20 : 16} strokeWidth={1.75} aria-hidden="true" />
      <span className={classes.name}>{name}</span>
      {entry.countsProblems ? <ProblemCount className={classes.count} /> : null}
    </Link>
  );
}

/** Counts the critical findings and the warnings, with the icon of the worst. */
function ProblemCount({ className }: { readonly className: string | undefined }) {
  const critical = useStream(({ health }) => health?.verdict.now ?? 0);
  const count = critical + useStream(({ health }) => health?.verdict.soon ?? 0);
  if (count === 0) return null;
  return (
    <span className={className}>
      <Status level={critical > 0 ? 'now' : 'soon'}>{formatCount(count)}</Status>
    </span>
  );
}

/** The number beside a tab. `of` must not change, because it provides a hook. */
export function Count({ of }: { readonly of: Page }) {
  const { useCount = () => undefined } = of;
  const count = useCount();
  return count === undefined ? null : <span className="label">{formatCount(count)}</span>;
}
