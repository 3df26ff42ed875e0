import type { SessionView } from '@vivarium/contract';
import { ChevronDown, ChevronRight } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { applicationText } from '../../shared/applications/application-text.ts';
import { useApplicationTexts } from '../../shared/applications/en.ts';
import { visible } from '../../shared/path.ts';
import { ROW_MARK } from '../../shared/ui/list-keys.ts';
import { useSessionTexts } from './en.ts';
import { type GroupTitle, hasRest, type SessionGroup } from './session-groups.ts';
import css from './session-table.module.css';

/** Number of rows that a group draws at first, and adds with each "Show more". */
const PAGE_ROWS = 200;

export interface GroupRowsProps {
  readonly group: SessionGroup;
  /** Number of sessions shown while the group is collapsed. */
  readonly shown: number;
  readonly readAtMs: number;
  readonly isOpen: boolean;
  /** Alias of the selected session. Its row is drawn even if it would otherwise be hidden behind "Show more". */
  readonly chosen: string | null;
  readonly onToggle: () => void;
  readonly row: (session: SessionView) => ReactNode;
}

/** Rows of a group. While it is collapsed, shows only the most important sessions and a count of the rest. */
export function GroupRows({ group, shown, readAtMs, isOpen, chosen, onToggle, row }: GroupRowsProps) {
  const st = useSessionTexts();
  const { key, title, sessions } = group;
  const isWhole = shown >= sessions.length;
  const rest = isOpen ? [] : sessions.slice(shown);
  const heardS = heardWithinS(rest, readAtMs);
  const [limit, setLimit] = useState(PAGE_ROWS);
  const listed = isOpen ? sessions : sessions.slice(0, shown);
  const drawn = listed.filter(({ alias }, at) => at < limit || alias === chosen);
  const more = listed.slice(limit, limit + PAGE_ROWS).filter(({ alias }) => alias !== chosen);
  const toggle = (): void => {
    setLimit(PAGE_ROWS);
    onToggle();
  };
  const unfold = (): void => {
    if (shown >= limit) setLimit(shown + PAGE_ROWS);
    onToggle();
    focusRow(rest[0]);
  };
  const showMore = (): void => {
    setLimit(limit + PAGE_ROWS);
    focusRow(more[0]);
  };
  const Chevron = isOpen || isWhole ? ChevronDown : ChevronRight;
  return (
    <tbody data-testid={`group-${title.of === 'application' ? title.root : key}`}>
      <tr className={css.group}>
        <th scope="rowgroup" colSpan={6}>
          <button
            type="button"
            className={css.heading}
            disabled={isWhole}
            aria-expanded={isOpen || isWhole}
            onClick={toggle}
            {...(shown === 0 ? ROW_MARK : {})}
          >
            <Chevron size={14} strokeWidth={1.75} aria-hidden="true" />
            <Title title={title} />
            <span className={css.count}>{st('caption', { n: sessions.length })}</span>
          </button>
        </th>
      </tr>
      {drawn.map(row)}
      {more.length === 0 ? null : (
        <tr className={css.rest}>
          <td colSpan={6}>
            <button type="button" onClick={showMore} {...ROW_MARK}>
              {st('showMore', { n: more.length })}
            </button>
          </td>
        </tr>
      )}
      {isOpen || more.length > 0 || !hasRest(shown, sessions.length) ? null : (
        <tr className={css.rest}>
          <td colSpan={6}>
            <button type="button" onClick={unfold} {...ROW_MARK}>
              {st('rest', { n: rest.length })}
            </button>
            {heardS === null ? null : ` ${st('heard', { s: heardS })}`}
          </td>
        </tr>
      )}
    </tbody>
  );
}

/** Focuses the first newly revealed row, because the button that had the focus moves or disappears. */
function focusRow(session: SessionView | undefined): void {
  requestAnimationFrame(() => document.getElementById(`session-${session?.alias}`)?.focus());
}

function Title({ title }: { readonly title: GroupTitle }) {
  const st = useSessionTexts();
  const at = useApplicationTexts();
  if (title.of === 'application')
    return (
      <>
        <b>{applicationText(`kind.${title.kind}`, at)}</b>
        <span className={`mono ${css.root}`}>{visible(title.root)}</span>
      </>
    );
  if (title.of === 'own' || title.of === 'others') return <b>{st(`group.${title.of}`)}</b>;
  return title.name === null ? (
    <b>{st(`group.${title.of}.unknown`)}</b>
  ) : (
    <b className="mono">{title.name}</b>
  );
}

/**
 * Returns the seconds since the least recently active session was heard from; null if any session's time is unknown.
 */
function heardWithinS(sessions: readonly SessionView[], readAtMs: number): number | null {
  const agesMs = sessions.map(({ lastSeenMs }) => (lastSeenMs === null ? Number.NaN : readAtMs - lastSeenMs));
  const longestMs = Math.max(...agesMs);
  return Number.isFinite(longestMs) ? Math.max(1, Math.ceil(longestMs / 1_000)) : null;
}
