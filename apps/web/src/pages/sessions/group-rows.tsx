import type { SessionGroup, SessionView } from '@vivarium/contract';
import { ChevronDown, ChevronRight } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { applicationText } from '../../shared/applications/application-text.ts';
import { useApplicationTexts } from '../../shared/applications/en.ts';
import { visible } from '../../shared/path.ts';
import { ROW_MARK } from '../../shared/ui/list-keys.ts';
import { useSessionTexts } from './en.ts';
import { hasRest } from './session-groups.ts';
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
  /** Reports how many of the group's sessions must be fetched; 0 if its first few are enough. */
  readonly onNeed: (key: string, rows: number) => void;
  readonly row: (session: SessionView) => ReactNode;
}

/** Rows of a group. While it is collapsed, shows only the most important sessions and a count of the rest. */
export function GroupRows({ group, shown, readAtMs, isOpen, chosen, onToggle, onNeed, row }: GroupRowsProps) {
  const st = useSessionTexts();
  const { key, title, sessions, count, heardSinceMs } = group;
  const isWhole = shown >= count;
  const listed = isOpen ? count : shown;
  const heardS = heardSinceMs === null ? null : Math.max(1, Math.ceil((readAtMs - heardSinceMs) / 1_000));
  const [limit, setLimit] = useState(PAGE_ROWS);
  const drawn = sessions.filter(({ alias }, at) => at < listed && (at < limit || alias === chosen));
  const more = Math.max(0, Math.min(PAGE_ROWS, listed - limit));
  const reveal = useFocusRow(drawn);
  const wanted = Math.min(listed, limit);
  // Rows are fetched only for a group that shows more than the server sends by itself.
  const needed = isOpen || limit > PAGE_ROWS ? wanted : 0;
  useEffect(() => onNeed(key, needed), [onNeed, key, needed]);
  const toggle = (): void => {
    setLimit(PAGE_ROWS);
    onToggle();
  };
  const unfold = (): void => {
    if (shown >= limit) setLimit(shown + PAGE_ROWS);
    onToggle();
    reveal(shown);
  };
  const showMore = (): void => {
    setLimit(limit + PAGE_ROWS);
    reveal(limit);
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
            <span className={css.count}>{st('caption', { n: count })}</span>
          </button>
        </th>
      </tr>
      {drawn.map(row)}
      {more === 0 ? null : (
        <tr className={css.rest}>
          <td colSpan={6}>
            <button type="button" onClick={showMore} {...ROW_MARK}>
              {st('showMore', { n: more })}
            </button>
          </td>
        </tr>
      )}
      {isOpen || more > 0 || !hasRest(shown, count) ? null : (
        <tr className={css.rest}>
          <td colSpan={6}>
            <button type="button" onClick={unfold} {...ROW_MARK}>
              {st('rest', { n: count - shown })}
            </button>
            {heardS === null ? null : ` ${st('heard', { s: heardS })}`}
          </td>
        </tr>
      )}
    </tbody>
  );
}

/**
 * Returns a function that focuses the row with an index as soon as it is drawn, because the button that revealed it
 * moves or disappears.
 */
function useFocusRow(drawn: readonly SessionView[]): (at: number) => void {
  const awaited = useRef(-1);
  useEffect(() => {
    const session = drawn[awaited.current];
    if (session === undefined) return;
    awaited.current = -1;
    document.getElementById(`session-${session.alias}`)?.focus();
  });
  return (at) => {
    awaited.current = at;
  };
}

function Title({ title }: { readonly title: SessionGroup['title'] }) {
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
