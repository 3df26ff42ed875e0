import type { SessionGroup, SessionPage, SessionView } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { useApplications } from '../../shared/applications/use-applications.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { useShortenNames } from '../../shared/stores/member-names.ts';
import type { BannerRow, RowGroup } from '../../shared/ui/table/table.tsx';
import { ZnodeName } from '../../shared/ui/text/name.tsx';
import { useSessionTexts } from './en.ts';
import { hasRest, shownOf } from './session-groups.ts';
import css from './session-table.module.css';

/** Number of rows that a group draws at first, and adds with each "Show more". */
const PAGE_ROWS = 200;

/** A group that the user has expanded, collapsed or paged, and the most rows that it draws. */
interface OpenGroup {
  readonly key: string;
  readonly isOpen: boolean;
  readonly isCollapsed?: boolean;
  readonly rows: number;
}

export type OpenGroups = ReturnType<typeof useOpenGroups>;

/** Holds the groups that need more rows than the server sends by itself. */
export function useOpenGroups() {
  const [all, setAll] = useState<readonly OpenGroup[]>([]);
  return {
    all,
    wanted: all.filter(({ isCollapsed }) => !isCollapsed).map(({ key, rows }) => ({ key, rows })),
    set: (key: string, next: Omit<OpenGroup, 'key'>): void =>
      setAll((current) => [...current.filter((each) => each.key !== key), { key, ...next }]),
  };
}

/**
 * Returns the groups of the table. Those that the user has not expanded or collapsed share `lines` rows: each shows its most important sessions and a
 * count of the rest. The `chosen` session is always drawn.
 */
export function useTableGroups(
  { groups, readAtMs }: Pick<SessionPage, 'groups' | 'readAtMs'>,
  open: OpenGroups,
  lines: number | null,
  chosen: string | null,
): RowGroup<SessionView>[] {
  const t = useSessionTexts();
  const fitting = shownOf(groups, lines ?? 0);
  const stateOf = (key: string): Omit<OpenGroup, 'key'> =>
    open.all.find((each) => each.key === key) ?? { isOpen: false, rows: PAGE_ROWS };
  const hiding = groups.find(
    ({ key, sessions }, index) =>
      lines !== null &&
      !stateOf(key).isOpen &&
      !stateOf(key).isCollapsed &&
      sessions.slice(fitting[index]).some(({ alias }) => alias === chosen),
  )?.key;
  // Expand a group that hides the chosen session. It stays expanded after the session's details are closed.
  useEffect(() => {
    if (hiding !== undefined) open.set(hiding, { ...stateOf(hiding), isOpen: true });
  });
  return groups.map(({ key, title, sessions, count, heardSinceMs }, nth) => {
    const { isOpen, isCollapsed, rows } = stateOf(key);
    const fit = isCollapsed ? 0 : (fitting[nth] ?? 0);
    const listed = isOpen ? count : fit;
    const more = Math.min(PAGE_ROWS, listed - rows);
    const heardS = heardSinceMs === null ? null : Math.max(1, Math.ceil((readAtMs - heardSinceMs) / 1_000));
    const expand = (): void => open.set(key, { isOpen: true, rows: fit >= rows ? fit + PAGE_ROWS : rows });
    let foot: BannerRow | undefined;
    if (more > 0)
      foot = {
        content: <span className={css.more}>{t('showMore', { n: more })}</span>,
        run: () => open.set(key, { isOpen, rows: rows + PAGE_ROWS }),
      };
    else if (!isOpen && hasRest(fit, count))
      foot = {
        content: (
          <span>
            <span className={css.more}>{t('rest', { n: count - fit })}</span>
            {heardS === null ? null : ` ${t('heard', { s: heardS })}`}
          </span>
        ),
        run: expand,
      };
    return {
      key,
      data: { 'data-testid': `group-${title.of === 'application' ? title.root : key}` },
      head: {
        content: (
          <>
            <Title title={title} />
            <span className={css.count}>{t('caption', { n: count })}</span>
          </>
        ),
        isOpen: listed > 0,
        run: listed > 0 ? () => open.set(key, { isOpen: false, isCollapsed: true, rows: PAGE_ROWS }) : expand,
      },
      rows: sessions.filter(({ alias }, index) => index < listed && (index < rows || alias === chosen)),
      foot,
    };
  });
}

function Title({ title }: { readonly title: SessionGroup['title'] }) {
  const t = useSessionTexts();
  const shorten = useShortenNames();
  if (title.of === 'application') return <ApplicationTitle {...title} />;
  if (title.of === 'own' || title.of === 'others') return <strong>{t(`group.${title.of}`)}</strong>;
  return title.name === null ? (
    <strong>{t(`group.${title.of}.unknown`)}</strong>
  ) : (
    <strong className="mono">{title.of === 'member' ? shorten(title.name) : title.name}</strong>
  );
}

function ApplicationTitle({ kind, root }: { readonly kind: string; readonly root: string }) {
  const local = useLocalText();
  const list = useApplications();
  // A declared application has a name of its own.
  const name =
    list?.applications.find((each) => each.facts.kind === kind && each.root === root)?.name ??
    list?.kinds[kind];
  return (
    <>
      <strong>{name === undefined ? kind : local(name)}</strong>
      <span className={`mono ${css.root}`}>
        <ZnodeName of={root} />
      </span>
    </>
  );
}
