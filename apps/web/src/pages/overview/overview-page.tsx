import { useNavigate, useSearch } from '@tanstack/react-router';
import { useTranslate } from '../../shared/i18n/language.ts';
import { isUnobserved } from '../../shared/member/appearance.ts';
import { EventsPane } from '../../shared/member/events-pane.tsx';
import { Verdict } from '../../shared/member/verdict.tsx';
import { PastMembers } from '../../shared/past/past-members.tsx';
import { useStore } from '../../shared/store.ts';
import { live } from '../../shared/stores/live.ts';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import type { OverviewSearch } from '../../shared/url/page-search.ts';
import { type PastMoment, usePastMoment } from '../../shared/url/past-moment.ts';
import { ApplicationsPane } from './applications-pane.tsx';
import { AttentionPane } from './attention/attention-pane.tsx';
import { OutagePane } from './attention/outage-pane.tsx';
import { useAttention } from './attention/use-attention.ts';
import { useOverviewTexts } from './en.ts';
import { EnsemblePane } from './ensemble-pane.tsx';
import { NoticeLines } from './events/notice-lines.tsx';
import { RoutineWrites } from './events/routine-writes.tsx';
import css from './overview.module.css';
import { useOutline, usePastOutline } from './use-outline.ts';
import { useTroubles } from './use-troubles.ts';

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

function useOverviewPlace() {
  const search = useSearch({ from: '/c/$conn', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn' });
  return { search, go: (next: OverviewSearch) => void navigate({ search: next, replace: true }) };
}

/** Overview page for a time in the past. It shows the top-level subtrees and the leader as they were then. */
function PastOverview({ moment }: { readonly moment: PastMoment }) {
  const outline = usePastOutline();
  const { search, go } = useOverviewPlace();
  return (
    <div className={css.page}>
      <ApplicationsPane ensemble={null} outline={outline} troubles={[]} search={search} onGo={go} />
      <div className={css.side}>
        <PastMembers moment={moment} />
      </div>
    </div>
  );
}

function LiveOverview() {
  const ensemble = useStore(live, (now) => now.ensemble);
  const outline = useOutline();
  const items = useAttention();
  const troubles = useTroubles(items);
  const ct = useOverviewTexts();
  const kind = ensemble?.standing.verdict.kind;
  // Without a session on the expected tree, the page cannot say that all is well.
  const isOurs = ensemble?.client.state === 'connected' && ensemble.standing.otherTree === undefined;
  // Nor can it say so of members that it does not observe.
  const isAllSeen = kind !== 'leaderUnseen' && ensemble?.members.some(isUnobserved) !== true;
  const isServing =
    (kind === 'led' || kind === 'leaderUnseen' || kind === 'standalone') &&
    ((isOurs && isAllSeen) || items.length > 0);
  const { search, go } = useOverviewPlace();
  return (
    <>
      <Verdict
        first={isServing ? (items.length === 0 ? ct('healthy') : ct('attention', { n: items.length })) : null}
      />
      <div className={css.page}>
        <ApplicationsPane
          ensemble={ensemble}
          outline={outline}
          troubles={troubles}
          search={search}
          onGo={go}
        />
        <div className={css.side}>
          {isServing ? <AttentionPane items={items} /> : null}
          {ensemble === null ? null : <OutagePane ensemble={ensemble} />}
          {ensemble === null ? null : <EnsemblePane ensemble={ensemble} />}
          <EventsPane
            first="important"
            important={<NoticeLines />}
            foot={outline === null ? null : <RoutineWrites outline={outline} />}
          />
        </div>
      </div>
    </>
  );
}
