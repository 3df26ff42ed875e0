import type { OutlineView } from '@vivarium/contract';
import { displayPath } from '../../../shared/path.ts';
import { ZnodeLink } from '../../../shared/ui/links/znode-link.tsx';
import { Table } from '../../../shared/ui/table/table.tsx';
import { useEventTexts } from './en.ts';

export interface BusiestPathsProps {
  readonly busiest: NonNullable<OutlineView['busiest']>;
  readonly writes: NonNullable<OutlineView['writes']>;
}

/** Shows the number of znode changes in the last minute, and the paths with the most. */
export function BusiestPaths({ busiest, writes }: BusiestPathsProps) {
  const t = useEventTexts();
  const total = t(writes.isPartial ? 'routine.atLeast' : 'routine.changed', { n: writes.total });
  return (
    <Table
      label={t('routine')}
      rows={busiest}
      rowKey={({ path }) => path}
      empty={`${t('routine')}: ${total}`}
      columns={[
        {
          head: t('routine'),
          variant: 'mono',
          fit: 'wrap',
          cell: ({ path }) => <ZnodeLink path={path}>{displayPath(path)}</ZnodeLink>,
        },
        {
          head: total,
          cell: ({ created, deleted, changed }) =>
            changed === 0
              ? t('routine.created', { created, deleted })
              : t('routine.changed', { n: created + deleted + changed }),
        },
      ]}
    />
  );
}
