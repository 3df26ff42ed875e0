import { useQuery } from '@tanstack/react-query';
import type { AlertsView } from '@vivarium/contract';
import { CircleAlert, Dot } from 'lucide-react';
import { alertsQuery } from '../api/alerts.ts';
import { formatStamp } from '../i18n/format.ts';
import { FaultNote } from '../ui/fault-note.tsx';
import { Pane } from '../ui/pane.tsx';
import { faultOf } from '../wire/fault.ts';
import { alertSentence, ruleSentence } from './alert-sentence.ts';
import css from './alerts-pane.module.css';
import { Destinations } from './destinations.tsx';
import { useAlertTexts } from './en.ts';
import { Messages } from './messages.tsx';

const ICON = { size: 15, strokeWidth: 1.75, 'aria-hidden': true } as const;

/** Shows the alert rules, which of them are firing, and the notifications sent. */
export function AlertsPane() {
  const at = useAlertTexts();
  const { data, error } = useQuery(alertsQuery);
  return (
    <Pane title={at('title')} caption={at('caption')}>
      {error === null ? null : <FaultNote fault={faultOf(error)} />}
      {data === undefined ? null : (
        <div className={css.parts}>
          <Rules view={data} />
          <div className={css.part}>
            <Destinations destinations={data.destinations} />
            <Messages messages={data.messages} destinations={data.destinations} />
          </div>
        </div>
      )}
    </Pane>
  );
}

function Rules({ view }: { readonly view: AlertsView }) {
  const at = useAlertTexts();
  return (
    <section className={css.part} aria-label={at('rules')}>
      <h3 className="label">{at('rules')}</h3>
      <ul className={css.rules}>
        {view.rules.map((rule) => {
          const firing = view.firing.filter((alert) => alert.rule === rule.rule);
          return (
            <li key={rule.rule} data-firing={firing.length > 0} data-testid={`alert-${rule.rule}`}>
              {firing.length > 0 ? <CircleAlert {...ICON} /> : <Dot {...ICON} />}
              <span>{ruleSentence(rule, at)}</span>
              {firing.length === 0 ? <span className="unseen">{at('well')}</span> : null}
              {firing.map((alert) => (
                <strong key={alert.about} className={css.problem}>
                  {alertSentence(alert, at)}{' '}
                  <span className={css.since}>{at('since', { time: formatStamp(alert.sinceMs) })}</span>
                </strong>
              ))}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
