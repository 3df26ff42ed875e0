import { formatElapsed } from '@vivarium/base';
import type { FailoverView } from '@vivarium/contract';
import { namesOf } from '../../shared/failover/mark-sentence.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Table } from '../../shared/ui/table/table.tsx';
import type { Column } from '../../shared/ui/table/types.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';

type Lane = FailoverView['lanes'][number];

/** Shows the durations that the members measured themselves; nothing if none has published any. */
export function LaneFigures({ view }: { readonly view: FailoverView }) {
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const nameOf = namesOf(view);
  const lanes = view.lanes.filter(({ figures }) => figures !== undefined);
  if (lanes.length === 0) return null;
  const column = (figure: keyof NonNullable<Lane['figures']>, metric: string): Column<Lane> => ({
    head: tFailover(`figures.${figure}`),
    hint: metric,
    variant: 'number',
    cell: ({ figures }) => (figures?.[figure] === undefined ? '—' : formatElapsed(figures[figure], t)),
  });
  return (
    <Table
      className={css.figures}
      label={tFailover('figures')}
      rows={lanes}
      columns={[
        { head: tFailover('figures.member'), cell: ({ member }) => nameOf(member), variant: 'mono' },
        column('electionMs', 'election_time'),
        column('syncMs', 'follower_sync_time'),
        column('unavailableMs', 'unavailable_time'),
      ]}
    />
  );
}
