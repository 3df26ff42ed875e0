import type { ListingRow, ListingRows } from '@vivarium/contract';
import type { MouseEvent } from 'react';
import { formatBytes, formatCount, formatStamp } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { joinPath, readable, visible } from '../../../shared/path.ts';
import { cellsOf } from '../../../shared/sibling-labels.ts';
import { SessionName } from '../../../shared/ui/links.tsx';
import { SiblingName } from '../../../shared/ui/sibling-name.tsx';
import type { Column } from '../../../shared/ui/table/table.tsx';
import { Unknown } from '../../../shared/ui/table/table-line.tsx';
import { useIsPhone } from '../../../shared/ui/use-is-phone.ts';
import { type CellEditing, CellInput, SHORT_BYTES_MAX } from './cell-editing.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';
import type { LiveRow } from './use-live-rows.ts';

const lineOf = (text: string): string =>
  visible(
    text
      .replace(/\r?\n\s*/g, '↵ ')
      .replace(/\s+/g, ' ')
      .replace(/↵ $/, '↵'),
  );

const CELL_PX = 7.3;
const PADDING_PX = 30;
/** Room for longer names beyond the first page, px. */
const SPARE_PX = 36;
/** Names or values of up to this many characters get just their width, and leave the rest to the other column. */
const SHORT_CELLS = 24;
/** Width from which a table has room for the columns that say nothing about these children, px. */
const WIDE_PX = 1_000;

/** Returns the width of a column of short texts; nothing if one is long. */
function widthOf(texts: readonly string[]): { width?: number } {
  const cells = Math.max(8, ...texts.map(cellsOf));
  return cells > SHORT_CELLS ? {} : { width: Math.ceil(cells * CELL_PX) + PADDING_PX };
}

interface ChildColumnsOptions {
  readonly path: string;
  /** The first page of the unfiltered children. */
  readonly all: ListingRows | undefined;
  /** Whether any of those has a value, or may have one. */
  readonly hasValues: boolean;
  /** The names of the loaded rows. */
  readonly names: readonly string[];
  readonly cells: CellEditing;
  readonly onOpen: (row: ListingRow) => void;
}

/** Returns the props of a button that fills a cell. With Ctrl or Shift, the table selects the row instead. */
function cellButton(run: () => void) {
  const onClick = ({ ctrlKey, metaKey, shiftKey }: MouseEvent) => ctrlKey || metaKey || shiftKey || run();
  return { tabIndex: -1, className: css.name, 'data-selects': true, onClick };
}

/** Returns the columns of the table of children. Their ids are those by which the server sorts. */
export function useChildColumns({
  path,
  all,
  hasValues,
  names,
  cells,
  onOpen,
}: ChildColumnsOptions): (Column<LiveRow> | false)[] {
  const t = useChildrenTexts();
  const tt = useTranslate();
  const rows = all !== undefined && all.rows.length === all.matches ? all.rows : undefined;
  const shownValue = ({ text, facts, isMasked, isUnread }: LiveRow): string => {
    if (isUnread) return '…';
    const why = facts === null ? 'denied' : isMasked ? 'masked' : facts.bytes === 0 ? 'empty' : 'binary';
    return text ? lineOf(text) : t(`value.${why}`);
  };
  const showsValues =
    hasValues ||
    rows === undefined ||
    cells.edit !== null ||
    rows.every(({ facts }) => !facts?.children && !facts?.owner);
  const isPhone = useIsPhone();
  const valueWidth = rows && widthOf(rows.map(shownValue));
  const shortNames = widthOf(all?.rows.map(({ name }) => name) ?? []);
  // Long names take what short values leave. Otherwise they keep a width at which they can be read.
  const longNames = isPhone || valueWidth?.width === undefined ? { width: isPhone ? 190 : 250 } : {};
  const nameWidth =
    shortNames.width === undefined ? longNames : { width: shortNames.width + (rows ? 0 : SPARE_PX) };
  const hasShortValues = rows?.every(
    ({ text, facts }) => text !== null && (facts?.bytes ?? 0) <= SHORT_CELLS,
  );
  const areValuesWhole = rows?.every(
    ({ text, facts }) => text !== null && (facts?.bytes ?? 0) <= SHORT_BYTES_MAX,
  );
  // Beside long values or the owners, there is room for only one time.
  const areEphemeral = all !== undefined && all.ephemeral > 0 && all.ephemeral === all.matches;
  const showsCreated = !isPhone && hasShortValues === true && (areEphemeral || !all?.ephemeral);
  return [
    {
      id: 'name',
      head: t('column.name'),
      look: 'mono',
      ...(showsValues && nameWidth),
      title: ({ name }) => readable(name),
      cell: (row) => (
        <button type="button" {...cellButton(() => onOpen(row))}>
          <SiblingName name={row.name} siblings={names} />
        </button>
      ),
    },
    showsValues && {
      id: 'value',
      head: t('column.value'),
      className: 'soft',
      title: ({ text }) => (text ? lineOf(text) : undefined),
      ...(nameWidth.width === undefined && valueWidth),
      ...(rows && valueWidth?.width === undefined && { fit: 'wrap' }),
      cell: (row) =>
        cells.edit?.path === joinPath(path, row.name) ? (
          <CellInput edit={cells.edit} onChange={cells.set} />
        ) : (
          <button
            type="button"
            {...cellButton(() => (cells.mayEdit(row) ? cells.begin(row) : onOpen(row)))}
            data-value
            data-editable={cells.mayEdit(row)}
          >
            {row.flash === undefined ? null : <span key={row.flash} className={css.flash} />}
            {row.text ? (
              <span className={`mono ${css.value}`}>{shownValue(row)}</span>
            ) : (
              // A folder without a value is nothing to point out.
              <em className={row.facts?.bytes === 0 && row.facts.children > 0 ? 'unseen' : undefined}>
                {shownValue(row)}
              </em>
            )}
          </button>
        ),
    },
    showsValues && {
      id: 'size',
      head: t('column.size'),
      look: 'number',
      width: 92,
      hideBelow: areValuesWhole || all?.ephemeral ? WIDE_PX : 0,
      cell: ({ facts }) => facts && formatBytes(facts.bytes, tt),
    },
    {
      id: 'children',
      head: t('column.children'),
      look: 'number',
      width: 80,
      hideBelow: rows?.every(({ facts }) => !facts?.children) ? WIDE_PX : 0,
      cell: ({ facts }) => facts && formatCount(facts.children),
    },
    {
      id: 'created',
      head: t('column.created'),
      hint: t('createdHint'),
      width: 112,
      hideBelow: showsCreated ? 0 : WIDE_PX,
      cell: ({ facts }) => facts && <Stamp ms={facts.createdMs} />,
    },
    {
      id: 'changed',
      head: t('column.changed'),
      hint: t('changedHint'),
      width: 112,
      hideBelow: areEphemeral && showsCreated ? WIDE_PX : 0,
      cell: ({ facts }) => facts && <Stamp ms={facts.modifiedMs ?? 0} />,
    },
    {
      id: 'owner',
      head: t('column.owner'),
      className: 'soft',
      width: all?.ephemeral ? 156 : 72,
      hideBelow: all?.ephemeral ? 0 : WIDE_PX,
      cell: ({ name, facts }) =>
        facts &&
        (facts.owner === null ? (
          t('noOwner')
        ) : (
          <SessionName session={facts.owner} owns={joinPath(path, name)} />
        )),
    },
  ];
}

/** Formats a time as `ls -l` does: to the minute in this year, and as a date otherwise. */
function shortStamp(ms: number): string {
  const stamp = formatStamp(ms, 'minutes');
  return new Date(ms).getFullYear() === new Date().getFullYear() ? stamp.slice(5) : stamp.slice(0, 10);
}

function Stamp({ ms }: { readonly ms: number }) {
  // ZooKeeper's own znodes have no times.
  if (ms <= 0) return <Unknown />;
  return (
    <span className="mono" title={formatStamp(ms)}>
      {shortStamp(ms)}
    </span>
  );
}
