import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { ALERTS_HASH } from '../../shared/alerts/alerts-hash.ts';
import { useAlertTexts } from '../../shared/alerts/en.ts';
import { alertsQuery } from '../../shared/api/alerts.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { useHealthTexts } from './en.ts';
import css from './health.module.css';

/** Says where alerts go, and whether they arrive. */
export function AlertsCard() {
  const t = useTranslate();
  const tHealth = useHealthTexts();
  const tAlerts = useAlertTexts();
  const { data, error } = useQuery(alertsQuery);
  if (data === undefined) return <ErrorNote error={error} />;
  const { destinations, firing } = data;
  const isSetUp = destinations.length > 0;
  const kinds = [...new Set(destinations.map(({ kind }) => tAlerts(`kind.${kind}`)))];
  const failing = destinations.filter(({ fault }) => fault !== null).length;
  const params = { conn: currentEnsemble };
  return (
    <Pane title={tAlerts('title')}>
      <ErrorNote error={error} />
      <div className={css.card}>
        <p>
          {isSetUp
            ? tHealth('alerts.sent', { kinds: kinds.join(t('between.items')) })
            : tHealth('alerts.notSent')}{' '}
          <Link to="/c/$conn/connections" params={params} hash={ALERTS_HASH}>
            {tHealth(isSetUp ? 'alerts.manage' : 'alerts.setUp')}
          </Link>
        </p>
        {failing === 0 ? null : <p className={css.fault}>{tHealth('alerts.failing', { n: failing })}</p>}
        {firing.length === 0 ? null : (
          <p>
            <Link to="/c/$conn/health" params={params} search={{ list: 'alerts' }}>
              {tHealth('alerts.firing', { n: firing.length })}
            </Link>
          </p>
        )}
      </div>
    </Pane>
  );
}
