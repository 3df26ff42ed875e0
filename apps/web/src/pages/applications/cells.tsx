import type { ApplicationDetails, CopyState, ProcessRow, UnitRow } from '@vivarium/contract';
import { CircleHelp, CirclePause, CircleX, Clock, type LucideIcon, RotateCw, Star } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatBytes, formatCount, formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { SearchField } from '../../shared/ui/field.tsx';
import type { Column } from '../../shared/ui/table/table.tsx';
import { ZnodeLink } from '../../shared/ui/znode-link.tsx';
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

const GLYPHS = {
  leader: Star,
  working: null,
  recovering: RotateCw,
  disabled: CirclePause,
  down: CircleX,
  unknown: CircleHelp,
  behind: Clock,
} satisfies Record<string, LucideIcon | null>;
export type Tone = keyof typeof GLYPHS;

/** A state in words, with the glyph and the colour of its tone. */
export function State({ tone, children }: { readonly tone: Tone; readonly children: ReactNode }) {
  const Glyph = GLYPHS[tone];
  return (
    <span className={css.state} data-tone={tone}>
      {Glyph && <Glyph size={12} strokeWidth={2} aria-hidden="true" />}
      {children}
    </span>
  );
}

interface CopyChipProps {
  readonly state: CopyState;
  /** The process that holds the copy. Without it, the chip names its state, as in a legend. */
  readonly process?: string;
  readonly path?: string | null;
}

export function CopyChip({ state, process, path = null }: CopyChipProps) {
  const word = useApplicationsTexts()(`copy.${state}`);
  const title = process === undefined ? word : `${escapeInvisible(process)}: ${word}`;
  const face = (
    <State tone={state}>
      {process === undefined ? word : escapeInvisible(process)}
      {process === undefined ? null : <span className="unseen"> ({word})</span>}
    </State>
  );
  const chipProps = { className: `mono ${css.chip}`, title, 'data-state': state };
  return path === null ? (
    <span {...chipProps}>{face}</span>
  ) : (
    <ZnodeLink path={path} {...chipProps}>
      {face}
    </ZnodeLink>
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
