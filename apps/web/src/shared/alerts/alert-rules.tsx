import { useQuery } from '@tanstack/react-query';
import type { AlertsView, AlertView, HealthView } from '@vivarium/contract';
import { alertsQuery } from '../api/alerts.ts';
import { formatTimestamp } from '../i18n/format.ts';
import { Status } from '../ui/notes/status.tsx';
import { Table } from '../ui/table/table.tsx';
import { alertSentence, ruleSentence } from './alert-sentence.ts';
import { useAlertTexts } from './en.ts';
import { quietStateOf } from './quiet-state.ts';

interface RuleRow {
  readonly rule: AlertsView['rules'][number];
  readonly firing: readonly AlertView[];
}

/** Lists the alert rules, the firing ones first. */
export function AlertRules({ checks }: { readonly checks: HealthView }) {
  const t = useAlertTexts();
  const { data: view, error } = useQuery(alertsQuery);
  const rows = view?.rules
    .map((rule): RuleRow => ({ rule, firing: view.firing.filter((alert) => alert.rule === rule.rule) }))
    .sort((a, b) => b.firing.length - a.firing.length);
  const problem = ({ rule, firing }: RuleRow) => (
    <>
      {ruleSentence(rule, t)}
      {firing.map((alert) => (
        <p key={alert.about}>
          <strong>{alertSentence(alert, t)}</strong> {t('since', { time: formatTimestamp(alert.sinceMs) })}
        </p>
      ))}
    </>
  );
  const state = ({ rule, firing }: RuleRow) =>
    firing.length === 0 ? (
      <span className="soft">{t(quietStateOf(rule, checks))}</span>
    ) : (
      <Status level={firing.some(({ level }) => level === 'now') ? 'now' : 'soon'}>{t('firing')}</Status>
    );
  return (
    <Table
      label={t('rules')}
      rows={rows}
      error={error}
      rowData={({ rule, firing }) => ({
        'data-testid': `alert-${rule.rule}`,
        'data-firing': firing.length > 0,
      })}
      columns={[
        { head: t('column.rule'), cell: problem, fit: 'wrap' },
        { head: t('column.state'), cell: state },
      ]}
    />
  );
}
