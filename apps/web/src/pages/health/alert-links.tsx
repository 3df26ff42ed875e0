import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { ALERTS_HASH } from '../../shared/alerts/alerts-hash.ts';
import { useAlertTexts } from '../../shared/alerts/en.ts';
import { alertsQuery } from '../../shared/api/alerts.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { useHealthTexts } from './en.ts';

/** Says whether alerts are firing, are suppressed or cannot be delivered and, with `hasSetup`, where they go. */
export function AlertLinks({ hasSetup }: { readonly hasSetup: boolean }) {
  const t = useTranslate();
  const tHealth = useHealthTexts();
  const tAlerts = useAlertTexts();
  const { data, error } = useQuery(alertsQuery);
  if (data === undefined) return <ErrorNote error={error} />;
  const { destinations, firing, rules, suppressions } = data;
  const isAboutVivarium = firing.every((alert) =>
    rules.some((each) => each.rule === alert.rule && each.isAboutVivarium),
  );
  // A rule with another threshold or delay still sends alerts.
  const suppressed = suppressions.filter(({ kind }) => kind !== 'delay' && kind !== 'limit').length;
  const kinds = [...new Set(destinations.map(({ kind }) => tAlerts(`kind.${kind}`)))];
  const failing = destinations.filter(({ reason }) => reason !== null).length;
  const sentence =
    kinds.length === 0
      ? tHealth('alerts.setUp')
      : tHealth('alerts.sent', { kinds: kinds.join(t('between.items')) });
  const params = { conn: currentEnsemble };
  if (!hasSetup && error === null && failing + firing.length + suppressed === 0) return null;
  return (
    <div className="row">
      <ErrorNote error={error} />
      {firing.length === 0 ? null : (
        <Link to="/c/$conn/health" params={params} search={{ list: 'alerts' }}>
          {tHealth(isAboutVivarium ? 'alerts.firingOwn' : 'alerts.firing', { n: firing.length })}
        </Link>
      )}
      {suppressed === 0 ? null : (
        <Link to="/c/$conn/connections" params={params} hash={ALERTS_HASH}>
          {tHealth('alerts.suppressed')}
        </Link>
      )}
      {failing === 0 ? null : <StatusIcon level="now" />}
      <Link to="/c/$conn/connections" params={params} hash={ALERTS_HASH}>
        {failing === 0 ? sentence : tHealth('alerts.failing', { n: failing })}
      </Link>
    </div>
  );
}
