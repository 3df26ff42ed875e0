import type { ApplicationDetails, CopyState, ProcessRow, UnitRow } from '@vivarium/contract';
import { createContext, type ReactNode, use, useEffect, useRef, useState } from 'react';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatBytes, formatCount, formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { SearchField } from '../../shared/ui/controls/field.tsx';
import { ZnodeLink } from '../../shared/ui/links/znode-link.tsx';
import { Glyph } from '../../shared/ui/notes/glyph.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import type { Column } from '../../shared/ui/table/table.tsx';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import css from './applications.module.css';
import { useApplicationsTexts } from './en.ts';

/** Average width of a character in a cell, and the padding of a cell, px. */
const CHAR_PX = 7.3;
const PADDING_PX = 25;
/** Width of a glyph with the space after it, in characters. */
export const GLYPH = '000';
/** The server's limit for the text of a filter. */
const FILTER_CHARS_MAX = 1_000;

/** Estimates the width of a column from its heading and some of its texts, px. */
export function widthOf(texts: readonly (string | null)[], maxPx = 220): number {
  const chars = texts.map((text) => (text ?? '').replace(/\p{sc=Han}/gu, '00').length);
  return Math.min(maxPx, Math.ceil(Math.max(1, ...chars) * CHAR_PX + PADDING_PX));
}

/** A column of plain text that is as wide as the texts of `rows`. Null is an unknown value. */
export function textColumn<Row>(
  head: string,
  rows: readonly Row[],
  text: (row: Row) => string | null,
): Column<Row> {
  return {
    head,
    cell: (row) => text(row) ?? <span className="faint">—</span>,
    title: (row) => text(row) ?? undefined,
    width: widthOf([head, ...rows.map(text)]),
  };
}

/** Returns a function that formats a time: by the clock on the day that the page shows, otherwise as a date. */
export function useTimeText(): (ms: number, isExact?: boolean) => string {
  const day = formatTimestamp(usePastMoment()?.atMs ?? Date.now()).split(' ')[0];
  return (ms, isExact = false) => {
    const [date = '', time = ''] = formatTimestamp(ms).split(' ');
    return date === day ? time : isExact ? `${date.slice('YYYY-'.length)} ${time}` : date;
  };
}

type OwnColumns = NonNullable<ApplicationDetails['processes']>['columns'];

/** Returns the columns that an application brings. */
export function useOwnColumns<Row extends ProcessRow | UnitRow>(
  columns: OwnColumns,
  rows: readonly Row[],
): Column<Row>[] {
  const t = useTranslate();
  const local = useLocalText();
  const timeText = useTimeText();
  return columns.map(({ title, type }, nth) => {
    const text = ({ cells }: Row): string | null => {
      const value = cells[nth] ?? null;
      if (value === null) return null;
      if (typeof value !== 'number') return typeof value === 'string' ? escapeInvisible(value) : local(value);
      if (type === 'time') return timeText(value);
      return type === 'bytes' ? formatBytes(value, t) : type === 'count' ? formatCount(value) : String(value);
    };
    return { ...textColumn(local(title), rows, text), ...(type !== 'text' && { variant: 'number' }) };
  });
}

/** The first column of a table: a name that links to its znode. */
export function nameColumn<Row extends { readonly name: string; readonly path: string }>(
  head: string,
  rows: readonly Row[],
): Column<Row> {
  return {
    head,
    variant: 'mono',
    cell: ({ name, path }) => <ZnodeLink path={path}>{escapeInvisible(name)}</ZnodeLink>,
    title: ({ name }) => escapeInvisible(name),
    width: widthOf([head, ...rows.map(({ name }) => name)], 320),
  };
}

export type Tone = CopyState | 'behind';

/** The level of the application's worst finding. Only a finding marks what is missing, and always with its level. */
export const LevelContext = createContext<'now' | 'soon' | undefined>(undefined);

/** A state in words, with the mark of its tone. */
export function State({ tone, children }: { readonly tone: Tone; readonly children: ReactNode }) {
  const level = use(LevelContext);
  return (
    <span className={css.state}>
      {tone === 'leader' ? <Glyph kind="leader" size={13} /> : null}
      {tone === 'unknown' ? <StatusIcon level="unknown" /> : null}
      {(tone === 'down' || tone === 'behind') && level !== undefined ? <StatusIcon level={level} /> : null}
      {children}
    </span>
  );
}

interface CopyNameProps {
  readonly state: CopyState;
  /** The process that holds the copy. */
  readonly process: string;
  readonly path?: string | null;
}

/** Names a copy of a unit by its process, and says its state unless it is working. */
export function CopyName({ state, process, path = null }: CopyNameProps) {
  const word = useApplicationsTexts()(`copy.${state}`);
  const name = <span className="mono">{escapeInvisible(process)}</span>;
  return (
    <State tone={state}>
      {path === null ? name : <ZnodeLink path={path}>{name}</ZnodeLink>}
      <span className={state === 'leader' || state === 'working' ? 'unseen' : 'soft'}> ({word})</span>
    </State>
  );
}

interface FilterProps {
  readonly label: string;
  /** The text in the address. */
  readonly value: string | undefined;
  readonly onText: (text: string | undefined) => void;
}

/** A filter field whose text is in the address. The address follows late, and must not undo what was typed since. */
export function Filter({ label, value = '', onText }: FilterProps) {
  const [text, setText] = useState(value);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (document.activeElement !== input.current) setText(value);
  }, [value]);
  return (
    <SearchField
      ref={input}
      className={css.filter}
      label={label}
      maxLength={FILTER_CHARS_MAX}
      value={text}
      onText={(typed) => {
        setText(typed);
        onText(typed === '' ? undefined : typed);
      }}
    />
  );
}
