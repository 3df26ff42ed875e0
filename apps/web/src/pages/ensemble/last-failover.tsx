import { Link } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { causeSentence, FailoverNumbers, recordedNames } from '../../shared/failover/failover-summary.tsx';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { here } from '../../shared/wire/address.ts';
import css from './ensemble.module.css';

/** Figures of the latest election. The Failover page has its events. */
export function LastFailover({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const last = ensemble.failovers.at(-1);
  if (last === undefined) return null;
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
    </Pane>
  );
}
