import type { JobItem, JobView } from '@vivarium/contract';
import { formatBytes, formatCount } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import { displayPath, escapeInvisible } from '../path.ts';
import { useSessionId } from '../stores/session-ids.ts';
import { useTransferTexts } from '../transfer/en.ts';
import { ZnodeLink } from '../ui/links/znode-link.tsx';
import { LongTable } from '../ui/table/long-table.tsx';
import { Table } from '../ui/table/table.tsx';
import { HighlightedText } from '../ui/text/highlighted-text.tsx';
import { ZnodeName } from '../ui/text/name.tsx';
import { useJobTexts } from './en.ts';
import { countName, whatName } from './job-labels.ts';
import css from './jobs.module.css';
import { isChangedItem } from './outcome.ts';
import { changeText, reasonText } from './reason-text.ts';

/** A list of up to this many rows is rendered whole, and is only as high as its rows. */
export const SHORT_ROWS_MAX = 100;
const NARROW_PX = 480;

export interface ItemListProps {
  readonly job: JobView;
  readonly items: readonly JobItem[];
  /** The search text, which is highlighted in paths and excerpts. */
  readonly mark?: string;
}

/** Lists the results of a job. */
export function ItemList({ job, items, mark = '' }: ItemListProps) {
  const t = useJobTexts();
  const tCommon = useTranslate();
  const transfer = useTransferTexts();
  const idOf = useSessionId();
  const List = job.items > SHORT_ROWS_MAX ? LongTable : Table;
  const isSizes = job.kind === 'sizes';
  const whatOf = (item: JobItem): string => (isChangedItem(job, item) ? 'changedSince' : item.what);
  const detailOf = (item: JobItem) => {
    if (isChangedItem(job, item)) return changeText(item.detail, t);
    if (item.detail === null) return '';
    const text = escapeInvisible(item.detail.replace(/[\r\n\t]+/g, ' '));
    return (
      reasonText(item, t, transfer, idOf) ?? (
        <span className="mono">
          <HighlightedText text={text} mark={mark} />
        </span>
      )
    );
  };
  const sizeOf = ({ what, bytes, nodes }: JobItem): string => {
    if (what === 'children' && nodes !== null) return tCommon('tree.children', { n: nodes });
    const size = bytes === null ? [] : [formatBytes(bytes, tCommon)];
    if (nodes === null || what === 'node') return size.join('');
    return [`${formatCount(nodes)} ${countName('nodes', t, nodes)}`, ...size].join(' · ');
  };
  const hasDetails = items.some(({ detail }) => detail !== null);
  return (
    <List<JobItem>
      label={t('items.label')}
      testId="job-items"
      isStacked={hasDetails && job.kind !== 'search' && !isSizes}
      className={`${css.items} ${List === LongTable ? css.long : ''}`}
      rows={items.length === 0 && job.items > 0 ? undefined : items}
      rowData={(item) => ({ 'data-what': isSizes ? undefined : whatOf(item), 'data-path': item.path })}
      empty={job.endedAtMs === null ? '' : t(job.kind === 'search' ? 'items.noMatch' : 'items.none')}
      end={job.itemsFound > job.items && t('items.cut', { shown: job.items, all: job.itemsFound })}
      columns={[
        !isSizes && {
          head: t('result'),
          width: 120,
          hideBelow: job.kind === 'search' ? NARROW_PX : 0,
          className: css.what,
          value: (item) => whatName(whatOf(item), t),
        },
        {
          head: t('col.path'),
          variant: 'mono',
          fit: 'wrap',
          value: ({ path }) => path,
          // An unreadable line of an import file has no path.
          cell: ({ path, what, detail }) =>
            path === '/' && detail?.startsWith('BAD_UPLOAD') ? null : (
              <ZnodeLink path={path} title={escapeInvisible(path)}>
                {what === 'name' ? (
                  <HighlightedText text={displayPath(path)} mark={mark} />
                ) : (
                  <ZnodeName of={path} />
                )}
              </ZnodeLink>
            ),
        },
        hasDetails && { head: t('col.detail'), fit: 'wrap', cell: detailOf },
        items.some(({ bytes, nodes }) => (bytes ?? nodes) !== null) && {
          head: t('col.size'),
          variant: 'number',
          width: isSizes ? 190 : 100,
          hideBelow: isSizes ? 0 : NARROW_PX,
          value: ({ bytes, nodes }) => bytes ?? nodes,
          cell: sizeOf,
        },
      ]}
    />
  );
}
