import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import type { FoldGroup, FoldQuery } from '@vivarium/contract';
import { useState } from 'react';
import { bareWriteLine, clientName } from '../../shared/activity/entry-line.ts';
import { EntryText } from '../../shared/activity/entry-text.tsx';
import { useFeedLineTexts } from '../../shared/activity/feed/feed-line.ts';
import { foldQuery, writesQuery } from '../../shared/api/activity.ts';
import { formatCount, formatTime } from '../../shared/i18n/format.ts';
import { displayPath } from '../../shared/path.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { useTableTexts } from '../../shared/ui/table/en.ts';
import { Table } from '../../shared/ui/table/table.tsx';
import { useExpandedRows } from './use-expanded-rows.tsx';

const keyOfGroup = ({ op, path }: FoldGroup): string => `${op} ${path}`;

/** Lists the writes in a range of rows by path and operation. Expanding a group shows its individual writes. */
export function FoldGroups({ query }: { readonly query: FoldQuery }) {
  const texts = useFeedLineTexts();
  const { feed } = texts;
  const t = useTableTexts();
  const { data, error } = useQuery({ ...foldQuery(query), placeholderData: keepPreviousData });
  const { isOpen, toggle, onKey, button } = useExpandedRows(keyOfGroup);
  const what = (group: FoldGroup) => {
    const verb = feed(`verb.${group.op}`);
    if (group.path === null) return `${feed('hiddenPaths')} ${verb}`;
    return button(
      group,
      <span>
        <span className="mono">{displayPath(group.path)}</span> {verb}
      </span>,
    );
  };
  const who = ({ client, clients: n }: FoldGroup) =>
    client ? clientName(client, texts) : feed('clients', { n });
  return (
    <Table<FoldGroup>
      {...{ error, onKey }}
      label={feed('writes')}
      isHeadUnseen
      isFlush
      rows={data?.groups}
      rowKey={keyOfGroup}
      onOpen={toggle}
      details={(group) =>
        group.path && isOpen(group) && <Writes {...query} path={group.path} op={group.op} />
      }
      end={data?.others ? feed('otherWrites', { n: data.others }) : null}
      columns={[
        {
          head: feed('writes'),
          variant: 'number',
          cell: ({ writes }) => formatCount(writes),
        },
        { head: t('event'), fit: 'wrap', cell: what },
        { head: feed('origin'), cell: who },
      ]}
    />
  );
}

function Writes(props: FoldQuery & Pick<FoldGroup, 'op'> & { readonly path: string }) {
  const texts = useFeedLineTexts();
  const { feed } = texts;
  const t = useTableTexts();
  // The newest fold keeps growing, which must not discard the pages that are loaded.
  const [query, setQuery] = useState(props);
  const { data, error, hasNextPage, isFetching, fetchNextPage } = useInfiniteQuery(writesQuery(query));
  const lines = data?.pages
    .flatMap((page) => page.writes)
    .map((write) => ({
      time: formatTime(write.atMs),
      client: clientName(write.client, texts),
      ...bareWriteLine(write, texts),
    }));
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
            {feed('moreWrites')}
          </Button>
        )
      }
      columns={[
        { head: t('time'), variant: 'number', cell: ({ time }) => time },
        {
          head: t('event'),
          fit: 'wrap',
          cell: (line) => (
            <>
              <EntryText line={line} /> {line.detail}
            </>
          ),
        },
        { head: feed('origin'), cell: ({ client }) => client },
      ]}
    />
  );
}
