import type { EnsembleView, MemberView } from '@vivarium/contract';
import { marginOf } from '@vivarium/timeline';
import { ChevronDown, Copy } from 'lucide-react';
import { KillLeader } from '../../shared/control/kill-leader.tsx';
import { useProblems } from '../../shared/health/findings.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { areVotersDisputed, nameOfMember, roleOf, statusText } from '../../shared/member/appearance.ts';
import {
  useAbsenceSentence,
  useHeadingShowsQuorum,
  useOutageSentence,
} from '../../shared/member/outage-sentence.ts';
import { useServingSentence } from '../../shared/member/use-serving-sentence.ts';
import { isMinority, verdictSentence } from '../../shared/member/verdict.ts';
import { hasCapability } from '../../shared/stores/capabilities.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { copyText } from '../../shared/ui/output/copy.ts';
import { Menu } from '../../shared/ui/overlays/menu.tsx';
import { type EnsembleSearch, MEMBER_CHANGES } from '../../shared/url/page-search.ts';
import { EMPTY_FORM } from './change/change-panes.tsx';
import { useMembersTexts } from './change/en.ts';
import { useEnsembleTexts } from './en.ts';
import { MaintenanceButton } from './maintenance-button.tsx';
import { isAboutServerLists, quorumSentence } from './reason-sentences.ts';

interface EnsembleProps {
  readonly ensemble: EnsembleView;
}

/** Says which members are not serving and how many voters can still fail, next to the page's actions. */
export function EnsembleHeading({
  ensemble,
  selected,
  onGo,
}: EnsembleProps & {
  readonly selected: MemberView | undefined;
  readonly onGo: (next: EnsembleSearch) => void;
}) {
  const t = useTranslate();
  const tMembers = useMembersTexts();
  const outage = useOutageSentence();
  useHeadingShowsQuorum(outage !== null);
  const state = useStateSentence(ensemble);
  const canChange = hasCapability(ensemble, 'reconfig') && ensemble.standing.verdict.kind !== 'standalone';
  const changes = MEMBER_CHANGES.map((change) => ({
    id: change,
    text: tMembers(`change.${change}`),
    run: () => onGo({ ...EMPTY_FORM, change }),
  }));
  const tools = (
    <>
      <Button variant="quiet" onClick={() => void copyText(statusText(ensemble, t), t('members.copied'))}>
        <Copy size={14} />
        {t('members.copy')}
      </Button>
      <MaintenanceButton members={ensemble.members} selected={selected} />
      {canChange ? (
        <Menu
          label={tMembers('plan')}
          face={
            <>
              {tMembers('plan')}
              <ChevronDown size={14} />
            </>
          }
          items={changes}
        />
      ) : null}
      <KillLeader ensemble={ensemble} />
    </>
  );
  return (
    <Heading tools={tools}>
      {outage ?? state}
      {outage === null ? <Margin ensemble={ensemble} /> : null}
    </Heading>
  );
}

function useStateSentence(ensemble: EnsembleView): string {
  const t = useTranslate();
  const tEnsemble = useEnsembleTexts();
  const absence = useAbsenceSentence();
  const serving = useServingSentence();
  const isLive = useStream(({ link }) => link.state === 'live');
  const { members, standing } = ensemble;
  const doAllServe =
    isLive &&
    standing.verdict.kind === 'led' &&
    members.length > 1 &&
    members.every((member) => !member.isShared && roleOf(member, standing) !== undefined);
  if (absence !== null) return absence;
  if (doAllServe) return tEnsemble('allServing', { n: members.length });
  return quorumSentence(ensemble, tEnsemble) ?? serving ?? t('nav.ensemble');
}

/** Says how many more voters can fail without losing the quorum. */
function Margin({ ensemble }: EnsembleProps) {
  const t = useTranslate();
  const tEnsemble = useEnsembleTexts();
  const doListsDiffer = useProblems().some(isAboutServerLists);
  const { standing } = ensemble;
  const { verdict } = standing;
  if (verdict.kind !== 'led' && verdict.kind !== 'leaderUnseen') return null;
  // There is no margin to speak of while the quorum itself is in doubt.
  if (verdict.kind === 'led' && (verdict.doubt === 'followersSilent' || isMinority(verdict)))
    return `${t('between.sentences')}${verdictSentence({ ...verdict, doubt: 'followersSilent' }, t)}`;
  if (doListsDiffer || standing.uncountedServers !== undefined || areVotersDisputed(standing))
    return `${t('between.sentences')}${tEnsemble('margin.disputed')}`;
  const margin = marginOf(verdict);
  const none = verdict.isWeighted ? 'margin.weighted' : 'margin.none';
  const doubted = ensemble.members.find(({ isDoubted }) => isDoubted);
  const unknown = doubted
    ? tEnsemble('margin.doubted', { name: nameOfMember(ensemble, doubted.id) })
    : tEnsemble('margin.unknown');
  return (
    <>
      {t('between.sentences')}
      <span data-testid="margin" data-margin={margin}>
        {margin === null ? unknown : tEnsemble(margin > 0 ? 'margin.some' : none, { n: margin })}
      </span>
    </>
  );
}
