import { ConnectLink } from '../../shared/ensembles/connect-link.tsx';
import { isPendingProblem, usePendingProblems, useProblems } from '../../shared/health/findings.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { hasCapability } from '../../shared/stores/capabilities.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { hasConnectionProblem, useStream } from '../../shared/stores/stream-store.ts';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { LazyBoundary } from '../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../shared/ui/loading/lazy-component.tsx';
import { type PastMoment, usePastMoment } from '../../shared/url/past-moment.ts';
import { ApplicationsPane } from './applications-pane.tsx';
import { AttentionPane } from './attention/attention-pane.tsx';
import { OverviewVerdict } from './attention/overview-verdict.tsx';
import { lacksVoters } from './attention/start-advice.ts';
import { EnsemblePane } from './ensemble-pane.tsx';
import { EventsPane } from './events/events-pane.tsx';
import css from './overview.module.css';
import { useOutline, usePastOutline } from './use-outline.ts';
import { useProblemMarkers } from './use-problem-markers.ts';

const PastMembers = lazyComponent(
  async () => (await import('../../shared/past/past-members.tsx')).PastMembers,
);
const KeyFigures = lazyComponent(async () => (await import('./key-figures.tsx')).KeyFigures);
const OutagePane = lazyComponent(async () => (await import('./attention/outage-pane.tsx')).OutagePane);

const SILENCE_RULES = ['no-leader', 'member-silent'];

/**
 * Overview page: problems, the subtree of each application that uses ZooKeeper, members and recent events. For a time
 * in the past, it shows only those subtrees and the leader.
 */
export function OverviewPage() {
  const t = useTranslate();
  usePageTitle(t('nav.overview'));
  const moment = usePastMoment();
  return moment === null ? <LiveOverview /> : <PastOverview moment={moment} />;
}

/** Overview page for a time in the past. It shows the top-level subtrees and the leader as they were then. */
function PastOverview({ moment }: { readonly moment: PastMoment }) {
  const { outline, error } = usePastOutline();
  return (
    <div className={`page ${css.page}`}>
      <ApplicationsPane ensemble={null} outline={outline} error={error} troubles={[]} />
      <div className={css.side}>
        <LazyBoundary fallback={null}>
          <PastMembers moment={moment} />
        </LazyBoundary>
      </div>
    </div>
  );
}

function LiveOverview() {
  const ensemble = useStream((state) => state.ensemble);
  const verdict = ensemble?.standing.verdict;
  // If enough voters run, only the findings can say what to do.
  const isOut = verdict?.kind === 'unreachable' || (verdict?.kind === 'noQuorum' && lacksVoters(ensemble));
  // The banner above the page then says why no member answers, and what to do.
  const isAnnounced = useStream(hasConnectionProblem) && verdict?.kind === 'unreachable';
  const isSandbox = ensemble !== null && hasCapability(ensemble, 'sandbox');
  const mayConnect = useRightDisabledReason('connections') === null;
  const outline = useOutline();
  const confirmed = useProblems();
  const pending = usePendingProblems().filter(
    ({ symptomOf, subject }) => symptomOf === undefined && subject.kind === 'znode',
  );
  const all = [...confirmed, ...pending];
  const problems = isOut ? all.filter(({ rule }) => !SILENCE_RULES.includes(rule)) : all;
  const troubles = useProblemMarkers(confirmed);
  return (
    <>
      <OverviewVerdict
        problems={problems.filter((each) => !isPendingProblem(each))}
        tools={isSandbox && mayConnect ? <ConnectLink /> : null}
      />
      <div className={`page ${css.page}`}>
        <div className={css.main}>
          <div className={css.figures}>
            <LazyBoundary fallback={null}>
              <KeyFigures />
            </LazyBoundary>
          </div>
          <ApplicationsPane ensemble={ensemble} outline={outline} troubles={troubles} />
        </div>
        <div className={css.side}>
          {/* The members come first, so that a new finding does not move them. */}
          {ensemble === null ? null : <EnsemblePane ensemble={ensemble} />}
          <LazyBoundary fallback={null}>
            {ensemble && isOut && !isAnnounced ? <OutagePane ensemble={ensemble} verdict={verdict} /> : null}
          </LazyBoundary>
          <AttentionPane problems={problems} />
          <EventsPane outline={outline} />
        </div>
      </div>
    </>
  );
}
