import { useFindingTexts } from '../../shared/health/en.ts';
import { shownStateOf } from '../../shared/health/findings.ts';
import { useChecks } from '../../shared/health/use-checks.ts';
import { stateText } from '../../shared/health/verdict-text.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Panes } from '../../shared/ui/pane.tsx';
import { CoveragePane, PassedPane, PendingPane, UncheckedPane } from './check-panes.tsx';
import { useHealthTexts } from './en.ts';
import { ExplainPane } from './explain-pane.tsx';
import { FindingsPane } from './findings-pane.tsx';
import css from './health.module.css';
import { HealthToolbar } from './health-toolbar.tsx';

/** Shows the verdict and the findings. The checks behind them are folded. */
export function HealthPage() {
  const t = useTranslate();
  usePageTitle(t('nav.health'));
  const { data: checks, error } = useChecks();
  const open = checks?.unchecked ?? [];
  return (
    <>
      <Heading checkedAtMs={checks?.checkedAtMs} />
      <Panes>
        <FindingsPane />
        <ErrorNote error={error} />
        <UncheckedPane rules={open.filter(({ isPending }) => !isPending)} />
        <PendingPane rules={open.filter(({ isPending }) => isPending)} />
        {checks === undefined ? null : <PassedPane passed={checks.passed} />}
        <CoveragePane coverage={checks?.coverage ?? []} />
        <ExplainPane />
      </Panes>
    </>
  );
}

function Heading({ checkedAtMs }: { readonly checkedAtMs: number | undefined }) {
  const t = useTranslate();
  const tFinding = useFindingTexts();
  const tHealth = useHealthTexts();
  const state = useStream(shownStateOf);
  const verdict = useStream(({ health }) => health?.verdict);
  const { soon = 0, muted = 0 } = verdict ?? {};
  const rest = [
    state === 'now' && soon > 0 && tHealth('moreSoon', { n: soon }),
    muted > 0 && tHealth('muted', { n: muted }),
  ];
  return (
    <div className={`heading ${css.heading}`}>
      <h1 data-testid="health-verdict" data-state={state}>
        <strong>{stateText(state, verdict, tFinding)}</strong>
        {rest.flatMap((sentence) => (sentence ? t('between.sentences') + sentence : []))}
      </h1>
      <div className={css.tools}>
        {checkedAtMs === undefined ? null : (
          <span className="caption unseen-on-phone">
            {tHealth('checkedAt', { time: formatTime(checkedAtMs) })}
          </span>
        )}
        <HealthToolbar />
      </div>
    </div>
  );
}
