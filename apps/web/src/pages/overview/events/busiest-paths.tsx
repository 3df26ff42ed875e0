import type { OutlineView } from '@vivarium/contract';
import { readable } from '../../../shared/path.ts';
import { Table } from '../../../shared/ui/table/table.tsx';
import { ZnodeLink } from '../../../shared/ui/znode-link.tsx';
import { useEventTexts } from './en.ts';

export interface BusiestPathsProps {
  readonly busiest: NonNullable<OutlineView['busiest']>;
  readonly writes: NonNullable<OutlineView['writes']>;
}

/** Shows the number of znode changes in the last minute, and the paths with the most. */
export function BusiestPaths({ busiest, writes }: BusiestPathsProps) {
  const et = useEventTexts();
  const total = et(writes.isPartial ? 'routine.atLeast' : 'routine.changed', { n: writes.total });
  return (
    <Table
      label={et('routine')}
      rows={busiest}
      rowKey={({ path }) => path}
      empty={`${et('routine')}: ${total}`}
      columns={[
        {
          head: et('routine'),
          look: 'mono',
          fit: 'wrap',
          cell: ({ path }) => <ZnodeLink path={path}>{readable(path)}</ZnodeLink>,
        },
        {
          head: total,
          cell: ({ created, deleted, changed }) =>
            changed === 0
              ? et('routine.created', { created, deleted })
              : et('routine.changed', { n: created + deleted + changed }),
        },
      ]}
    />
  );
}
