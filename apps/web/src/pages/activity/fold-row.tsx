import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import type { ActivityEntry, FoldGroup } from '@vivarium/contract';
import { useState } from 'react';
import { bareWriteLine, clientName } from '../../shared/activity/entry-line.ts';
import { EntryText } from '../../shared/activity/entry-text.tsx';
import { useEntryTexts } from '../../shared/activity/use-entry-texts.ts';
import { foldQuery, writesQuery } from '../../shared/api/activity.ts';
import { formatCount, formatTime } from '../../shared/i18n/format.ts';
import { displayPath } from '../../shared/path.ts';
import { Button } from '../../shared/ui/button.tsx';
import { useTableTexts } from '../../shared/ui/table/en.ts';
import { Table } from '../../shared/ui/table/table.tsx';
import css from './activity.module.css';
import { useExpandedRows } from './use-expanded-rows.tsx';

type Fold = Extract<ActivityEntry, { kind: 'fold' }>;
type Rows = NonNullable<Fold['rows']>;

const BAR_PX = 3;
const BARS_PX = 14;

/** Sums up the routine writes between two notable events. */
export function FoldText({ fold: { rows, writes, bars } }: { readonly fold: Fold }) {
  return (
    <span>
      {useEntryTexts().at(rows === null ? 'about' : 'ordinary', { n: writes })} <Bars bars={bars} />
    </span>
  );
}

function Bars({ bars }: { readonly bars: readonly number[] }) {
  const peak = Math.max(1, ...bars);
  const path = bars
    .map((writes, index) => {
      const height = Math.max(
        writes === 0 ? 0 : 2,
        Math.round((Math.log1p(writes) / Math.log1p(peak)) * BARS_PX),
      );
      return `M${index * BAR_PX} ${BARS_PX}h2v-${height}h-2z`;
    })
    .join('');
  return (
    <svg className={css.bars} width={bars.length * BAR_PX} height={BARS_PX} aria-hidden="true">
      <path d={path} />
    </svg>
  );
}

const keyOfGroup = ({ op, path }: FoldGroup): string => `${op} ${path}`;

/** Lists the writes of a fold by path and operation. Expanding a group shows its individual writes. */
export function FoldGroups({ rows }: { readonly rows: Rows }) {
  const texts = useEntryTexts();
  const { at } = texts;
  const t = useTableTexts();
  const { data, error } = useQuery({ ...foldQuery(rows), placeholderData: keepPreviousData });
  const { isOpen, toggle, onKey, button } = useExpandedRows(keyOfGroup);
  const what = (group: FoldGroup) => {
    const verb = at(`group.${group.op}`);
    if (group.path === null) return `${at('hiddenPaths')} ${verb}`;
    return button(
      group,
      <span>
        <span className="mono">{displayPath(group.path)}</span> {verb}
      </span>,
    );
  };
  const who = ({ client, clients: n }: FoldGroup) =>
    client ? clientName(client, texts) : at('clients', { n });
  return (
    <Table<FoldGroup>
      {...{ error, onKey }}
      label={at('list.writes')}
      isHeadUnseen
      isFlush
      rows={data?.groups}
      rowKey={keyOfGroup}
      onOpen={toggle}
      details={(group) => group.path && isOpen(group) && <Writes {...rows} path={group.path} op={group.op} />}
      end={data?.others ? at('otherWrites', { n: data.others }) : null}
      columns={[
        {
          head: at('list.writes'),
          variant: 'number',
          className: css.tight,
          cell: ({ writes }) => formatCount(writes),
        },
        { head: t('event'), fit: 'wrap', cell: what },
        { head: at('doer'), className: css.doer, fit: 'wrap', hideBelow: 490, cell: who },
      ]}
    />
  );
}

function Writes(props: Rows & Pick<FoldGroup, 'op'> & { readonly path: string }) {
  const texts = useEntryTexts();
  const { at } = texts;
  const t = useTableTexts();
  // The newest fold keeps growing, which must not discard the pages that are loaded.
  const [query, setQuery] = useState(props);
  const { data, error, hasNextPage, isFetching, fetchNextPage } = useInfiniteQuery(writesQuery(query));
  const lines = data?.pages
    .flatMap((page) => page.writes)
    .map((write) => ({ time: formatTime(write.atMs), ...bareWriteLine(write, texts) }));
  return (
    <Table
      label={query.path}
      isHeadUnseen
      isFlush
      rows={lines}
      error={error}
      end={
        (hasNextPage || query.to !== props.to) && (
          <Button
            disabled={isFetching}
            onClick={() => void (hasNextPage ? fetchNextPage() : setQuery(props))}
          >
            {at('moreWrites')}
          </Button>
        )
      }
      columns={[
        { head: t('time'), variant: 'number', className: css.tight, cell: ({ time }) => time },
        {
          head: t('event'),
          fit: 'wrap',
          cell: (line) => (
            <>
              <EntryText line={line} /> {line.detail}
            </>
          ),
        },
        {
          head: at('doer'),
          className: css.doer,
          fit: 'wrap',
          hideBelow: 490,
          cell: ({ doer }) => doer,
          title: ({ from }) => from,
        },
      ]}
    />
  );
}
