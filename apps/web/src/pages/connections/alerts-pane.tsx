import { useQuery } from '@tanstack/react-query';
import { ALERTS_HASH } from '../../shared/alerts/alerts-hash.ts';
import { useAlertTexts } from '../../shared/alerts/en.ts';
import { alertsQuery } from '../../shared/api/alerts.ts';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { Destinations } from './alert-destinations.tsx';
import { Messages } from './alert-messages.tsx';
import css from './connections.module.css';
import { LinkedPane } from './linked-pane.tsx';

/** Shows where alerts go, and the latest messages. */
export function AlertsPane() {
  const t = useAlertTexts();
  const { data, error } = useQuery(alertsQuery);
  return (
    <LinkedPane title={t('title')} hash={ALERTS_HASH}>
      <ErrorNote error={error} />
      {data === undefined ? null : (
        <div className={css.alerts}>
          <Destinations destinations={data.destinations} />
          <Messages messages={data.messages} destinations={data.destinations} />
        </div>
      )}
    </LinkedPane>
  );
}
