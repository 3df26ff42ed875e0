import { Link } from '@tanstack/react-router';
import type { LoadView } from '@vivarium/contract';
import { TapBehindNote } from '../../shared/connection/tap-behind.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { escapeInvisible } from '../../shared/path.ts';
import type { Column } from '../../shared/ui/table/table.tsx';
import { ZnodeName } from '../../shared/ui/text/name.tsx';
import { useClientColumn } from './client-label.tsx';
import { Curve } from './curve.tsx';
import { useLoadTexts } from './en.ts';
import css from './load.module.css';
import { NoRanking, Ranking } from './ranking.tsx';
import { formatRate, restOf } from './rates.ts';
import type { RequestPaneProps } from './request-panes.tsx';

type WriterRow = NonNullable<LoadView['writers']>['rows'][number];

export function WritersPane({ view: { writers, hasTap }, period, chosen, onChoose }: RequestPaneProps) {
  const t = useLoadTexts();
  const client = useClientColumn();
  if (writers === null) return hasTap ? <NoRanking name="writers" text={t('writers.waiting')} /> : null;
  const { succeeded, failed } = writers;
  const figure = (isFailure: boolean): Column<WriterRow> => {
    const isOfKind = ({ error }: WriterRow): boolean => (error !== null) === isFailure;
    const draw = (perSecond: number) => (
      <span className={isFailure && perSecond > 0 ? css.failure : undefined}>{formatRate(perSecond)}</span>
    );
    const ratesOf = (rows: readonly WriterRow[]) => rows.filter(isOfKind).map(({ writes }) => writes);
    return {
      head: t(isFailure ? 'failed' : 'writes'),
      variant: 'number',
      value: (row) => (isOfKind(row) ? row.writes.perSecond : null),
      cell: (row) => (isOfKind(row) ? draw(row.writes.perSecond) : null),
      foot: (shown) => draw(restOf(isFailure ? failed : succeeded, ratesOf(shown)).perSecond),
    };
  };
  return (
    <Ranking
      name="writers"
      caption={
        <>
          {t('writers.caption', { rate: formatRate(succeeded.perSecond) })}{' '}
          {failed.perSecond === 0 ? null : (
            <span className={css.failure}>
              {t('writers.failing', { rate: formatRate(failed.perSecond) })}
            </span>
          )}
        </>
      }
      ranking={writers}
      none={t('writers.none')}
      keyOf={(row) => `${row.alias} ${row.error ?? row.path ?? writers.rows.indexOf(row)}`}
      isMarked={({ alias }) => alias === chosen?.alias}
      onOpen={({ alias }) => onChoose(alias)}
      columns={[
        client,
        {
          head: t('writers.target'),
          value: ({ path, error }) => path ?? error,
          cell: (row) => <Target row={row} />,
          fit: 'fill',
          className: css.text,
        },
        {
          head: period,
          hint: t('scale'),
          hideBelow: 420,
          cell: (row) => <Curve rate={row.writes} isFailure={row.error !== null} />,
        },
        figure(false),
        figure(true),
      ]}
      action={
        <Link
          to="/c/$conn/activity"
          params={{ conn: currentEnsemble }}
          search={chosen === undefined ? { kind: 'writes' } : { session: chosen.alias }}
        >
          {t('writers.open')}
        </Link>
      }
    >
      {hasTap ? <TapBehindNote /> : null}
    </Ranking>
  );
}

function Target({ row: { path, error } }: { readonly row: WriterRow }) {
  const t = useLoadTexts();
  if (path !== null)
    return (
      <span className="mono" title={escapeInvisible(path)}>
        <ZnodeName of={path} />
      </span>
    );
  if (error === null) return <span className="faint">{t('writers.hidden')}</span>;
  return (
    <>
      <span className={`mono ${css.failure}`} title={error}>
        {error}
      </span>{' '}
      <span className="soft">{t('writers.unknown')}</span>
    </>
  );
}
