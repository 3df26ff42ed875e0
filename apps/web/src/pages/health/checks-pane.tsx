import type { HealthView, PassedCheck } from '@vivarium/contract';
import { AlertRules } from '../../shared/alerts/alert-rules.tsx';
import { useShortText } from '../../shared/health/finding-parts.tsx';
import { withoutOutageGaps } from '../../shared/health/unchecked-groups.ts';
import { formatAge } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Button, SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { AlertLinks } from './alert-links.tsx';
import { useHealthTexts } from './en.ts';
import css from './health.module.css';
import { OLD_MS } from './tile-figures.ts';
import { UncheckedLink } from './unchecked-link.tsx';
import { useHealthSearch } from './use-health-search.ts';

interface CheckRow {
  readonly rule: string;
  readonly title: string;
  readonly measured?: string | undefined;
  readonly limit?: string | undefined;
  /** The members left out and the age of the reading, or what a running check waits for. */
  readonly notes: readonly string[];
  readonly isRunning?: boolean;
}

/** These rules report only how much they checked, or a figure that a tile or another rule already shows. */
const WITHOUT_OWN_FIGURE = [
  'data-lost',
  'counter-overflow',
  'leaked-znodes',
  'open-acls',
  'small-heap',
  'member-silent',
  'even-voters',
];

const passedOf = ({ passed, partlyPassed = [] }: HealthView): PassedCheck[] => [...passed, ...partlyPassed];

/** Lists the checks that passed and those that are still running, or the alert rules. */
export function ChecksPane({ checks }: { readonly checks: HealthView }) {
  const t = useHealthTexts();
  const [{ list = 'checks' }, go] = useHealthSearch();
  const choice = (
    <SegmentedControl
      label={t('list')}
      value={list === 'alerts' ? list : 'checks'}
      options={(['checks', 'alerts'] as const).map((value) => ({ value, text: t(`list.${value}`) }))}
      onChoose={(next) => go({ list: next === 'alerts' ? next : undefined })}
    />
  );
  const title = list === 'alerts' ? t('list.alerts') : t('passed', { n: passedOf(checks).length });
  return (
    <Pane title={title} end={choice}>
      <div className={`note row ${css.links}`}>
        {list === 'alerts' ? null : <UncheckedLink checks={checks} />}
        <AlertLinks hasSetup={list === 'alerts'} />
      </div>
      {list === 'alerts' ? <AlertRules checks={checks} /> : <ChecksTable checks={checks} />}
    </Pane>
  );
}

/** Shows the checks that have a measured value, and the others on request. */
function ChecksTable({ checks }: { readonly checks: HealthView }) {
  const t = useHealthTexts();
  const tShared = useTranslate();
  const local = useShortText();
  const [{ list }, go] = useHealthSearch();
  const passed = passedOf(checks).map(
    ({ rule, title, summary, summaryLimit, readAtMs, without }): CheckRow => ({
      rule,
      title: local(title),
      measured: summary === null ? undefined : local(summary),
      limit: summaryLimit && local(summaryLimit),
      notes: [
        without && t('passed.without', { members: without.join(', ') }),
        readAtMs !== undefined &&
          checks.checkedAtMs - readAtMs >= OLD_MS &&
          formatAge(checks.checkedAtMs - readAtMs, tShared),
      ].flatMap((note) => note || []),
    }),
  );
  const running = withoutOutageGaps(checks.unchecked)
    .filter(({ isPending }) => isPending)
    .map(
      ({ rule, title, reason }): CheckRow => ({
        rule,
        title: local(title),
        notes: [local(reason)],
        isRunning: true,
      }),
    );
  const figuresIn = ({ measured, limit }: CheckRow): number => [measured, limit].filter(Boolean).length;
  const all = [...passed.toSorted((a, b) => figuresIn(b) - figuresIn(a)), ...running];
  const measured = all.filter((row) => row.measured !== undefined && !WITHOUT_OWN_FIGURE.includes(row.rule));
  const canFold = measured.length > 0 && measured.length < all.length;
  const isFolded = canFold && list !== 'all';
  const name = ({ title, notes, isRunning = false }: CheckRow) => (
    <span className={css.check}>
      <StatusIcon level={isRunning ? 'unknown' : 'ok'} />
      <span>
        {title} {notes.length === 0 ? null : <span className="label">{notes.join(' · ')}</span>}
      </span>
    </span>
  );
  return (
    <Table
      label={t('list.checks')}
      rows={isFolded ? measured : all}
      rowKey={({ rule }) => rule}
      empty={t('passed.none')}
      isUrgent
      end={
        canFold && (
          <Button
            variant="quiet"
            aria-expanded={!isFolded}
            onClick={() => go({ list: isFolded ? 'all' : undefined })}
          >
            {t(isFolded ? 'passed.all' : 'passed.fewer')}
          </Button>
        )
      }
      columns={[
        { head: t('column.check'), cell: name, fit: 'wrap' },
        { head: t('column.measured'), cell: ({ measured }) => measured ?? '', variant: 'number' },
        {
          head: t('column.limit'),
          cell: ({ limit }) => limit ?? '',
          variant: 'number',
          className: 'faint',
        },
      ]}
    />
  );
}
