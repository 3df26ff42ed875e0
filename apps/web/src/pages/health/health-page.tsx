import { useFindingTexts } from '../../shared/health/en.ts';
import { shownStateOf } from '../../shared/health/findings.ts';
import { useChecks } from '../../shared/health/use-checks.ts';
import { countsText, stateText } from '../../shared/health/verdict-text.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useLive } from '../../shared/stores/live.ts';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { CoveragePane, PassedPane, PendingPane, UncheckedPane } from './check-panes.tsx';
import { useHealthTexts } from './en.ts';
import { ExplainPane } from './explain-pane.tsx';
import { FindingsPane } from './findings-pane.tsx';
import css from './health.module.css';
import { HealthTools } from './health-tools.tsx';

/** Shows every finding with its evidence and fix, and which checks passed or could not run. */
export function HealthPage() {
  const t = useTranslate();
  usePageTitle(t('nav.health'));
  const { data: checks, error } = useChecks();
  const open = checks?.unchecked ?? [];
  return (
    <>
      <Heading checkedAtMs={checks?.checkedAtMs} />
      <div className={`page ${css.page}`}>
        <div className="column">
          <FindingsPane />
          <ErrorNote error={error} />
          <UncheckedPane rules={open.filter(({ isPending }) => !isPending)} />
          {checks === undefined ? null : <PassedPane passed={checks.passed} />}
        </div>
        <div className="column">
          <ExplainPane />
          <PendingPane rules={open.filter(({ isPending }) => isPending)} />
          <CoveragePane coverage={checks?.coverage ?? []} />
        </div>
      </div>
    </>
  );
}

function Heading({ checkedAtMs }: { readonly checkedAtMs: number | undefined }) {
  const t = useTranslate();
  const ft = useFindingTexts();
  const ht = useHealthTexts();
  const state = useLive(shownStateOf);
  const verdict = useLive(({ health }) => health?.verdict);
  const counts = verdict === undefined ? '' : ht('sentence', { text: countsText(verdict, ft, t) });
  const soon = verdict?.soon ?? 0;
  return (
    <div className={`heading ${css.heading}`}>
      <h1 data-testid="health-verdict" data-state={state}>
        <strong>{stateText(state, verdict, ft)}</strong>
        {t('between.sentences')}
        {state !== 'now' ? counts : soon > 0 ? ht('moreSoon', { n: soon }) : null}
      </h1>
      <div className={css.tools}>
        {checkedAtMs === undefined ? null : (
          <span className="caption unseen-on-phone">
            {ht('checkedAt', { time: formatTime(checkedAtMs) })}
          </span>
        )}
        <HealthTools />
      </div>
    </div>
  );
}
