import { Outlet } from '@tanstack/react-router';
import { lacksOtherAddresses } from '@vivarium/timeline';
import { DemoFeed } from '../shared/demo/demo-store.ts';
import { GuardButton } from '../shared/guard/guard-button.tsx';
import { useMotion } from '../shared/stores/motion.ts';
import {
  hasConnectionProblem,
  isLeaderless,
  isQuorumLost,
  LOUD_TAG,
  useStream,
} from '../shared/stores/stream-store.ts';
import { useIsPhone } from '../shared/ui/layout/use-is-phone.ts';
import { lazyComponent } from '../shared/ui/loading/lazy-component.tsx';
import { useMomentParam } from '../shared/url/moment-search.ts';
import { ControlPrompt } from './control-prompt.tsx';
import { DemoButton } from './demo/demo-button.tsx';
import { DoubtBanner } from './doubt-banner.tsx';
import { JobsButton } from './jobs/jobs-button.tsx';
import { LinkBanner } from './link-banner.tsx';
import { NarrowedNote } from './narrowed-note.tsx';
import { NoAccess, NoEnsemble } from './not-found.tsx';
import { usePageKeys } from './page-keys.ts';
import { PageTabs } from './page-tabs.tsx';
import { usePagesAhead } from './pages-ahead.ts';
import { PhoneTabs } from './phone/phone-tabs.tsx';
import { QuorumState } from './quorum-state.tsx';
import { Rail } from './rail.tsx';
import { Shell } from './shell.tsx';
import { GapNote, useStatusIndicators } from './status-indicators.tsx';
import { Switcher } from './switcher/switcher.tsx';
import { TimelineBar } from './timeline/timeline-bar.tsx';
import { VersionNote } from './version-note.tsx';

/** Loaded lazily, because its texts are only needed when something is wrong. */
const ProblemNote = lazyComponent(
  async () => (await import('../shared/connection/problem-note.tsx')).ProblemNote,
);

const SharedNote = lazyComponent(
  async () => (await import('../shared/connection/shared-note.tsx')).SharedNote,
);
const OtherMembersNote = lazyComponent(
  async () => (await import('../shared/connection/other-members-note.tsx')).OtherMembersNote,
);

const FileProblems = lazyComponent(
  async () => (await import('./file-problems/file-problems.tsx')).FileProblems,
);

const GuardWarnings = lazyComponent(
  async () => (await import('../shared/guard/guard-warnings.tsx')).GuardWarnings,
);

const PastView = lazyComponent(async () => (await import('../shared/past/past-view.tsx')).PastView);

/** Layout around every page of an ensemble: navigation, top bar, transaction timeline and banners. */
export function Frame() {
  const isLost = useStream(isQuorumLost);
  const isDark = useStream(isLeaderless);
  const isMissing = useStream(({ link }) => link.state === 'refused' && link.fault.code === 'NOT_FOUND');
  const denial = useStream(({ link }) =>
    link.state === 'refused' && link.fault.code === 'NO_RIGHT' ? link.fault : null,
  );
  const indicators = useStatusIndicators();
  const isLoud = useStream((state) => state.guard?.tag === LOUD_TAG);
  const isPhone = useIsPhone();
  const at = useMomentParam();
  const { isMoving } = useMotion();
  usePageKeys();
  usePagesAhead();
  if (denial !== null)
    return (
      <Shell bar={<Switcher />} rail={<div />} phoneTabs={null} timeline={null}>
        <NoAccess fault={denial} />
      </Shell>
    );
  const page = (
    <>
      <PageTabs />
      <Outlet />
    </>
  );
  return (
    <>
      <div aria-live={isLost ? 'assertive' : 'polite'} className="unseen">
        {indicators}
      </div>
      <Shell
        isLeaderless={isDark}
        isLoud={isLoud}
        data-quorum={isLost ? 'lost' : 'held'}
        data-still={!isMoving}
        bar={
          <>
            <Switcher />
            {isMissing ? null : <QuorumState at={at} />}
          </>
        }
        tools={
          <>
            {isPhone ? null : <DemoButton />}
            <GuardButton />
            <JobsButton />
          </>
        }
        rail={<Rail />}
        phoneTabs={<PhoneTabs />}
        banners={isMissing ? null : <Banners />}
        timeline={<TimelineBar />}
      >
        {isMissing ? <NoEnsemble /> : at === null ? page : <PastView at={at}>{page}</PastView>}
      </Shell>
      <ControlPrompt />
      <DemoFeed />
    </>
  );
}

function Banners() {
  const hasProblem = useStream((state) => state.link.state !== 'refused' && hasConnectionProblem(state));
  const isShared = useStream((state) => state.ensemble?.members.some((each) => each.isShared) === true);
  const lacksOthers = useStream(
    ({ ensemble }) =>
      ensemble !== null &&
      ensemble.isKube !== true &&
      lacksOtherAddresses(ensemble.standing.verdict, ensemble.members),
  );
  const hasFileProblems = useStream((state) => state.fileProblems.length > 0);
  const warned = useStream(({ guard }) =>
    guard?.configFault || guard?.configWarnings || guard?.unmatched ? guard : null,
  );
  return (
    <>
      <LinkBanner />
      <DoubtBanner />
      <NarrowedNote />
      {lacksOthers ? <OtherMembersNote /> : null}
      {hasProblem ? <ProblemNote /> : null}
      {isShared ? <SharedNote /> : null}
      {hasFileProblems ? <FileProblems /> : null}
      {warned === null ? null : <GuardWarnings of={warned} />}
      <VersionNote />
      <GapNote />
    </>
  );
}
