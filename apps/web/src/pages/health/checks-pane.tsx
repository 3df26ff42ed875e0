import type { HealthView } from '@vivarium/contract';
import { Check, Hourglass } from 'lucide-react';
import { AlertRules } from '../../shared/alerts/alert-rules.tsx';
import { useShortText } from '../../shared/health/finding-parts.tsx';
import { SegmentedControl } from '../../shared/ui/button.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { useHealthTexts } from './en.ts';
import css from './health.module.css';
import { useHealthSearch } from './use-health-search.ts';

interface CheckRow {
  readonly rule: string;
  readonly title: string;
  readonly measured?: string | undefined;
  readonly limit?: string | undefined;
  /** Set for a check that has no result yet. */
  readonly waitsFor?: string;
}

/** Lists the checks that passed and those that are still running, or the alert rules. */
export function ChecksPane({ checks }: { readonly checks: HealthView }) {
  const t = useHealthTexts();
  const [{ list = 'checks' }, go] = useHealthSearch();
  const choice = (
    <SegmentedControl
      label={t('list')}
      value={list}
      options={(['checks', 'alerts'] as const).map((value) => ({ value, text: t(`list.${value}`) }))}
      onChoose={(next) => go({ list: next === 'alerts' ? next : undefined })}
    />
  );
  const title = list === 'alerts' ? t('list.alerts') : t('passed', { n: checks.passed.length });
  return (
    <Pane title={title} end={choice} className={css.checks}>
      {list === 'alerts' ? <AlertRules checks={checks} /> : <ChecksTable checks={checks} />}
    </Pane>
  );
}

function ChecksTable({ checks }: { readonly checks: HealthView }) {
  const t = useHealthTexts();
  const local = useShortText();
  const passed = checks.passed.map(
    ({ rule, title, summary, summaryLimit }): CheckRow => ({
      rule,
      title: local(title),
      measured: summary === null ? undefined : local(summary),
      limit: summaryLimit && local(summaryLimit),
    }),
  );
  const running = checks.unchecked
    .filter(({ isPending }) => isPending)
    .map(({ rule, title, reason }): CheckRow => ({ rule, title: local(title), waitsFor: local(reason) }));
  const figuresIn = ({ measured, limit }: CheckRow): number => [measured, limit].filter(Boolean).length;
  const name = ({ title, waitsFor }: CheckRow) => (
    <span className={css.check} data-passed={waitsFor === undefined}>
      {waitsFor === undefined ? <Check size={14} /> : <Hourglass size={14} />}
      <span>
        {title} {waitsFor === undefined ? null : <span className={css.detail}>{waitsFor}</span>}
      </span>
    </span>
  );
  return (
    <Table
      label={t('list.checks')}
      rows={[...passed.toSorted((a, b) => figuresIn(b) - figuresIn(a)), ...running]}
      rowKey={({ rule }) => rule}
      empty={t('passed.none')}
      isUrgent
      columns={[
        { head: t('column.check'), cell: name, fit: 'wrap' },
        { head: t('column.measured'), cell: ({ measured }) => measured ?? '', variant: 'number' },
        {
          head: t('column.limit'),
          cell: ({ limit }) => limit ?? '',
          variant: 'number',
          className: css.limit,
        },
      ]}
    />
  );
}
