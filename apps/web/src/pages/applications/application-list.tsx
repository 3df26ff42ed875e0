import { Link, useNavigate } from '@tanstack/react-router';
import { Check, CircleDashed, Hourglass, type LucideIcon, Minus, TriangleAlert } from 'lucide-react';
import { FindingLevelLabel, useLocalText } from '../../shared/health/finding-parts.tsx';
import { useFindings } from '../../shared/health/findings.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { useDetectedRecipes } from '../../shared/recipes/use-detected-recipes.ts';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import css from './applications.module.css';
import { useApplicationsTexts } from './en.ts';
import { isLevel, type ListRow, listRowsOf, needsAttention, type RowState } from './list-rows.ts';
import { useIsOutdated } from './use-is-outdated.ts';
import type { ApplicationListItem } from './use-sorted-applications.ts';

const ICONS: Partial<Record<RowState, LucideIcon>> = {
  pending: Hourglass,
  degraded: TriangleAlert,
  unknown: CircleDashed,
  partlyRead: CircleDashed,
  ok: Check,
};

interface ApplicationListProps {
  readonly applications: readonly ApplicationListItem[];
  readonly error: Error | null;
  /** Whether the search for applications stopped at its limit. */
  readonly isPartial: boolean;
}

/** Lists all applications and recipe types with their state, worst first. */
export function ApplicationList({ applications, error, isPartial }: ApplicationListProps) {
  const t = useTranslate();
  const tApplications = useApplicationsTexts();
  const local = useLocalText();
  const navigate = useNavigate();
  const isPast = usePastMoment() !== null;
  const findings = useFindings();
  // One search per visit is enough, because the states come from the findings.
  const { list, fault } = useDetectedRecipes({ isPolled: false });
  const isStale = (useIsOutdated() && !isPast) || error !== null;
  const rows = listRowsOf({
    applications,
    recipes: list?.recipes,
    findings: isPast ? [] : findings,
    isStale,
  });
  const nameOf = (row: ListRow): string => ('page' in row ? t(`nav.${row.page}`) : row.application.name);
  const detailsOf = (row: ListRow): string => {
    if (!('page' in row)) return local(row.application.summary);
    if (row.recipes === undefined) return tApplications(fault === null ? 'list.scanning' : 'list.notScanned');
    const stuck = row.recipes.find(({ summary }) => summary?.isBehindOwnLock);
    if (stuck !== undefined && row.problem === null)
      return tApplications('list.ownLock', { path: escapeInvisible(stuck.path) });
    return tApplications(list?.isPartial ? 'list.foundInPart' : 'list.found', { n: row.recipes.length });
  };
  return (
    <div className={css.page}>
      <ListHeading rows={rows} nameOf={nameOf} isStale={isStale} />
      <ErrorNote error={error} />
      <Pane title={tApplications('list')} caption={tApplications('order')}>
        <Table
          label={tApplications('list')}
          testId="application-list"
          rows={rows}
          rowKey={({ key }) => key}
          rowData={({ key, state }) => ({ 'data-key': key, 'data-state': state })}
          onOpen={(row) => void navigate(linkOf(row))}
          isStacked
          columns={[
            { head: tApplications('list.name'), cell: (row) => <Link {...linkOf(row)}>{nameOf(row)}</Link> },
            { head: tApplications('state'), cell: ({ state }) => <StateLabel state={state} /> },
            {
              head: tApplications('list.path'),
              variant: 'mono',
              fit: 'wrap',
              cell: (row) => ('page' in row ? null : escapeInvisible(row.application.root)),
            },
            {
              head: tApplications('list.details'),
              fit: 'wrap',
              className: css.details,
              cell: (row) => (
                <>
                  {row.problem && (
                    <strong>
                      {tApplications('sentence', { text: local(row.problem) }) + t('between.sentences')}
                    </strong>
                  )}
                  {detailsOf(row)}
                </>
              ),
            },
          ]}
        />
        {isPartial ? <p className="note">{tApplications('partial')}</p> : null}
      </Pane>
    </div>
  );
}

function linkOf(row: ListRow) {
  const conn = currentEnsemble;
  return 'page' in row
    ? ({ to: '/c/$conn/recipes/$kind', params: { conn, kind: row.page } } as const)
    : ({ to: '/c/$conn/applications', params: { conn }, search: { app: row.application.id } } as const);
}

interface ListHeadingProps {
  readonly rows: readonly ListRow[];
  readonly nameOf: (row: ListRow) => string;
  readonly isStale: boolean;
}

function ListHeading({ rows, nameOf, isStale }: ListHeadingProps) {
  const t = useApplicationsTexts();
  const applications = rows.filter((row) => 'application' in row);
  const failing = rows.filter(needsAttention);
  const unclear = applications.filter(({ state }) => state === 'degraded' || state === 'partlyRead');
  const text = (): string => {
    const [worst] = failing;
    if (worst !== undefined) {
      const key = worst.state === 'pending' ? 'heading.pending' : 'heading.failing';
      return t(key, { name: nameOf(worst), others: failing.length - 1 });
    }
    if (isStale) return t('heading.stale');
    if (applications.length === 0) return t('heading.none');
    const [first] = unclear;
    if (first !== undefined)
      return t(first.state === 'degraded' ? 'heading.degraded' : 'heading.partlyRead', {
        name: nameOf(first),
      });
    const hasRemarks = applications.some(({ state }) => state === 'advice' || state === 'muted');
    return t(hasRemarks ? 'heading.nothingUrgent' : 'heading.ok', { n: applications.length });
  };
  return (
    <h1 className={css.heading} data-testid="applications-verdict">
      <strong>{text()}</strong>
    </h1>
  );
}

function StateLabel({ state }: { readonly state: RowState }) {
  const t = useApplicationsTexts();
  if (isLevel(state)) return <FindingLevelLabel level={state} />;
  if (state === 'none') return null;
  const Icon = ICONS[state] ?? Minus;
  return (
    <span className={css.rowState} data-state={state}>
      <Icon size={15} />
      {t(`list.state.${state}`)}
    </span>
  );
}
