import { Link } from '@tanstack/react-router';
import type { LoadView } from '@vivarium/contract';
import { TriangleAlert } from 'lucide-react';
import table from '../../shared/ui/table.module.css';
import { here } from '../../shared/wire/address.ts';
import { ClientButton } from './client-label.tsx';
import { Curve } from './curve.tsx';
import { useLoadTexts } from './en.ts';
import css from './load.module.css';
import { type Column, NoRanking, Ranking } from './ranking.tsx';
import { formatRate, restOf } from './rates.ts';
import { Code, type PaneProps } from './request-panes.tsx';

type WriterRow = NonNullable<LoadView['writers']>['rows'][number];

export function WritersPane({ view: { writers, hasTap }, period, ...selection }: PaneProps) {
  const lt = useLoadTexts();
  const { chosen } = selection;
  if (writers === null)
    return <NoRanking name="writers" text={lt(hasTap ? 'writers.waiting' : 'writers.needs')} />;
  const { succeeded, failed } = writers;
  const figure = (isFailure: boolean): Column<WriterRow> => {
    const isOfKind = ({ error }: WriterRow): boolean => (error !== null) === isFailure;
    const draw = (perSecond: number) => (
      <span className={isFailure && perSecond > 0 ? css.failure : undefined}>{formatRate(perSecond)}</span>
    );
    const ratesOf = (rows: readonly WriterRow[]) => rows.filter(isOfKind).map(({ writes }) => writes);
    return {
      name: lt(isFailure ? 'failed' : 'writes'),
      kind: 'number',
      cell: (row) => (isOfKind(row) ? draw(row.writes.perSecond) : null),
      rest: (shown) => draw(restOf(isFailure ? failed : succeeded, ratesOf(shown)).perSecond),
    };
  };
  return (
    <Ranking
      name="writers"
      caption={
        <>
          {lt('writers.caption', { rate: formatRate(succeeded.perSecond) })}{' '}
          {failed.perSecond === 0 ? null : (
            <span className={css.failure}>
              {lt('writers.failing', { rate: formatRate(failed.perSecond) })}
            </span>
          )}
        </>
      }
      ranking={writers}
      none={lt('writers.none')}
      keyOf={(row) => `${row.alias} ${row.error ?? row.path ?? writers.rows.indexOf(row)}`}
      isMarked={({ alias }) => alias === chosen?.alias}
      columns={[
        {
          name: lt('client'),
          kind: 'text',
          cell: (client) => <ClientButton client={client} {...selection} />,
        },
        { name: lt('writers.target'), kind: 'text', cell: (row) => <Target row={row} /> },
        {
          name: period,
          kind: 'curve',
          cell: (row) => <Curve rate={row.writes} isFailure={row.error !== null} />,
        },
        figure(false),
        figure(true),
      ]}
      action={
        <Link
          to="/c/$conn/activity"
          params={{ conn: here }}
          search={chosen === undefined ? { kind: 'writes' } : { session: chosen.alias }}
          className={css.action}
        >
          {lt('writers.open')}
        </Link>
      }
    />
  );
}

function Target({ row: { path, error } }: { readonly row: WriterRow }) {
  const lt = useLoadTexts();
  if (path !== null) return <Code text={path} />;
  if (error === null) return <span className={table.faint}>{lt('writers.hidden')}</span>;
  return (
    <>
      <span className={`mono ${css.failure}`} title={error}>
        <TriangleAlert size={13} strokeWidth={1.75} aria-hidden="true" /> {error}
      </span>{' '}
      <span className={css.unknown}>{lt('writers.unknown')}</span>
    </>
  );
}
