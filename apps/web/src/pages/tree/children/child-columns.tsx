import type { ListingRow, ListingRows } from '@vivarium/contract';
import { formatBytes, formatCount, formatStamp } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { joinPath, readable, visible } from '../../../shared/path.ts';
import { cellsOf } from '../../../shared/sibling-labels.ts';
import { SessionName } from '../../../shared/ui/links.tsx';
import { SiblingName } from '../../../shared/ui/sibling-name.tsx';
import type { Column } from '../../../shared/ui/table/table.tsx';
import { useIsPhone } from '../../../shared/ui/use-is-phone.ts';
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
/** Names or values of up to this many characters get just their width, and leave the rest to the other column. */
const SHORT_CELLS = 24;
/** Width from which a table has room for the columns that say nothing about these children, px. */
const WIDE_PX = 1_000;

/** Returns the width of a column of short texts; nothing if one is long. */
function widthOf(texts: readonly string[]): { width?: number } {
  const cells = Math.max(8, ...texts.map(cellsOf));
  return cells > SHORT_CELLS ? {} : { width: Math.ceil(cells * CELL_PX) + PADDING_PX };
}

/**
 * Returns the columns of the table of children. Their ids are those by which the server sorts.
 * @param all the first page of the unfiltered children
 * @param names the names of the loaded rows
 */
export function useChildColumns(
  path: string,
  all: ListingRows | undefined,
  names: readonly string[],
  onOpen: (row: ListingRow) => void,
): Column<LiveRow>[] {
  const t = useChildrenTexts();
  const tt = useTranslate();
  const rows = all !== undefined && all.rows.length === all.matches ? all.rows : undefined;
  const shownValue = ({ text, facts, isMasked, isUnread }: LiveRow): string => {
    if (isUnread) return '…';
    const why = facts === null ? 'denied' : isMasked ? 'masked' : facts.bytes === 0 ? 'empty' : 'binary';
    return text ? lineOf(text) : t(`value.${why}`);
  };
  const isPhone = useIsPhone();
  const valueWidth = rows && widthOf(rows.map(shownValue));
  const shortNames = widthOf(all?.rows.map(({ name }) => name) ?? []);
  // Long names take what short values leave. Otherwise they keep a width at which they can be read.
  const longNames = isPhone || valueWidth?.width === undefined ? { width: isPhone ? 190 : 250 } : {};
  const nameWidth = shortNames.width === undefined ? longNames : rows ? shortNames : { width: 220 };
  const hasShortValues = rows?.every(
    ({ text, facts }) => text !== null && (facts?.bytes ?? 0) <= SHORT_CELLS,
  );
  // Beside long values or the owners, there is room for only one time.
  const areEphemeral = all !== undefined && all.ephemeral > 0 && all.ephemeral === all.matches;
  const showsCreated = !isPhone && hasShortValues === true && (areEphemeral || !all?.ephemeral);
  return [
    {
      id: 'name',
      head: t('column.name'),
      look: 'mono',
      ...nameWidth,
      title: ({ name }) => readable(name),
      cell: (row) => (
        <button type="button" tabIndex={-1} className={css.name} onClick={() => onOpen(row)}>
          <SiblingName name={row.name} siblings={names} />
        </button>
      ),
    },
    {
      id: 'value',
      head: t('column.value'),
      className: 'soft',
      title: ({ text }) => (text ? lineOf(text) : undefined),
      ...(nameWidth.width === undefined && valueWidth),
      ...(rows && valueWidth?.width === undefined && { fit: 'wrap' }),
      cell: (row) => (
        <button type="button" tabIndex={-1} className={css.name} onClick={() => onOpen(row)} data-value>
          {row.flash === undefined ? null : <span key={row.flash} className={css.flash} />}
          {row.text ? (
            <span className={`mono ${css.value}`}>{shownValue(row)}</span>
          ) : (
            <em>{shownValue(row)}</em>
          )}
        </button>
      ),
    },
    {
      id: 'size',
      head: t('column.size'),
      look: 'number',
      width: 92,
      hideBelow: hasShortValues ? WIDE_PX : 0,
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
  const t = useChildrenTexts();
  if (ms <= 0) return <span className="soft">{t('unknown')}</span>;
  return (
    <span className="mono" title={formatStamp(ms)}>
      {shortStamp(ms)}
    </span>
  );
}
