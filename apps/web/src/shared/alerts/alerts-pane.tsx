import { useQuery } from '@tanstack/react-query';
import type { AlertsView } from '@vivarium/contract';
import { CircleAlert } from 'lucide-react';
import { alertsQuery } from '../api/alerts.ts';
import { healthQuery } from '../api/health.ts';
import { formatTimestamp } from '../i18n/format.ts';
import { ErrorNote } from '../ui/fault-note.tsx';
import { Pane } from '../ui/pane.tsx';
import { Table } from '../ui/table/table.tsx';
import { alertSentence, ruleSentence } from './alert-sentence.ts';
import css from './alerts-pane.module.css';
import { Destinations } from './destinations.tsx';
import { useAlertTexts } from './en.ts';
import { Messages } from './messages.tsx';
import { quietStateOf } from './quiet-state.ts';

/** Shows the alert rules, which of them are firing, and the notifications sent. */
export function AlertsPane() {
  const t = useAlertTexts();
  const { data, error } = useQuery(alertsQuery);
  return (
    <Pane title={t('title')} caption={t('caption')}>
      <ErrorNote error={error} />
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
  const t = useAlertTexts();
  const { data, isError } = useQuery(healthQuery);
  const checks = isError ? undefined : data;
  const problem = ({ rule, firing }: (typeof rows)[number]) => (
    <>
      {ruleSentence(rule, t)}
      {firing.map((alert) => (
        <p key={alert.about}>
          <strong>{alertSentence(alert, t)}</strong> {t('since', { time: formatTimestamp(alert.sinceMs) })}
        </p>
      ))}
    </>
  );
  const rows = view.rules.map((rule) => ({
    rule,
    firing: view.firing.filter((alert) => alert.rule === rule.rule),
  }));
  return (
    <section className={css.section} aria-label={t('rules')}>
      <h3 className="label">{t('rules')}</h3>
      <Table
        label={t('rules')}
        rows={rows}
        rowData={({ rule, firing }) => ({
          'data-testid': `alert-${rule.rule}`,
          'data-firing': firing.length > 0,
        })}
        className={css.rules}
        isFlush
        columns={[
          { head: t('column.rule'), cell: problem, fit: 'wrap' },
          {
            head: t('column.state'),
            value: ({ firing }) => -firing.length,
            cell: ({ rule, firing }) =>
              firing.length === 0 ? (
                <span className="soft">{t(quietStateOf(rule, checks))}</span>
              ) : (
                <span>
                  <CircleAlert size={15} /> {t('firing')}
                </span>
              ),
          },
        ]}
      />
    </section>
  );
}
