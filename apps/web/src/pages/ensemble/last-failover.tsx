import { Link } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { useMemo } from 'react';
import { causeSentence, FailoverNumbers, recordedNames } from '../../shared/failover/failover-summary.tsx';
import { keyMarks } from '../../shared/failover/key-marks.ts';
import { MarkList } from '../../shared/failover/mark-list.tsx';
import { useFailover } from '../../shared/failover/use-failover.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { here } from '../../shared/wire/address.ts';
import css from './ensemble.module.css';

/** Summary and most important events of the latest election. */
export function LastFailover({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const last = ensemble.failovers.at(-1);
  const { data } = useFailover(last?.id ?? null);
  const marks = useMemo(() => (data === undefined ? [] : keyMarks(data)), [data]);
  if (last === undefined) {
    return (
      <Pane title={t('failover.last')} className={css.last}>
        <p className="note">{t('failover.none')}</p>
      </Pane>
    );
  }
  return (
    <Pane
      title={t('failover.last')}
      caption={causeSentence(last, recordedNames(last, ensemble), t)}
      className={css.last}
      end={
        <Link to="/c/$conn/failover/$id" params={{ conn: here, id: String(last.id) }} className={css.open}>
          {t('failover.open')}
        </Link>
      }
    >
      <FailoverNumbers summary={last} />
      {data === undefined ? null : <MarkList view={data} marks={marks} current={null} />}
    </Pane>
  );
}
