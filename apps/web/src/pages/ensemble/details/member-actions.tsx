import { type ControlBody, type EnsembleView, type MemberView, PAUSES_MS } from '@vivarium/contract';
import { ChevronDown } from 'lucide-react';
import { type ControlTranslate, useControlTexts } from '../../../shared/control/en.ts';
import type { useControl } from '../../../shared/control/use-control.ts';
import { isInQuorum, isLeadingMember } from '../../../shared/member/appearance.ts';
import { hasCapability } from '../../../shared/stores/capabilities.ts';
import { Menu } from '../../../shared/ui/menu.tsx';

interface Action {
  readonly key: string;
  readonly text: string;
  readonly control: ControlBody;
}

interface MemberActionsProps {
  readonly ensemble: EnsembleView;
  readonly member: MemberView;
  readonly sender: ReturnType<typeof useControl>;
}

/** The menu of a member's actions. The only action for an external member is handing over leadership. */
export function MemberActions({ ensemble, member, sender }: MemberActionsProps) {
  const t = useControlTexts();
  const hasCuts = ensemble.standing.cuts.some(({ a, b }) => a === member.id || b === member.id);
  const isLeader = isLeadingMember(member, ensemble.standing);
  const actions = [
    ...(isLeader && isVivariums(member) && hasSuccessor(ensemble) ? [handOver(member, t)] : []),
    ...(hasCapability(ensemble, 'controls') ? actionsOf(member, hasCuts, t) : []),
  ];
  if (actions.length === 0) return null;
  return (
    <Menu
      label={t('actions')}
      face={
        <>
          {t('actions')}
          <ChevronDown size={14} />
        </>
      }
      items={actions.map(({ key, text, control }) => ({
        id: key,
        text: key === 'isolate' && isLeader ? t('isolateLeader') : text,
        isDangerous: key === 'kill',
        disabled: sender.isSending,
        disabledReason: sender.disabledReason,
        run: () => sender.act(control),
      }))}
    />
  );
}

/** Whether another voter is in sync, so that it can take over. */
function hasSuccessor({ members, standing }: EnsembleView): boolean {
  return members.some(
    (each) =>
      each.weight !== 0 && isInQuorum(each, { members, standing }) && !isLeadingMember(each, standing),
  );
}

/** Whether the member is a Vivarium server, judging by its version. Only those can hand over leadership. */
export function isVivariums({ version }: MemberView): boolean {
  return version?.includes('-vivarium-') === true;
}

function handOver({ id }: MemberView, t: ControlTranslate): Action {
  return {
    key: 'handOver',
    text: t('short.handOver'),
    control: { action: 'handOver', member: id, to: null },
  };
}

/** Returns the actions that make sense in the member's current state. */
function actionsOf(member: MemberView, hasCuts: boolean, t: ControlTranslate): Action[] {
  const { id, thread, isolated } = member;
  const plain = (action: 'kill' | 'restart' | 'resume' | 'isolate' | 'rejoin'): Action => ({
    key: action,
    text: t(action === 'restart' && thread === 'killed' ? 'short.start' : `short.${action}`),
    control: { action, member: id },
  });
  if (thread === 'killed') return [plain('restart')];
  const pauses = PAUSES_MS.map((forMs) => ({
    key: `pause-${forMs}`,
    text: t('short.pause', { s: forMs / 1_000 }),
    control: { action: 'pause', member: id, forMs } as const,
  }));
  return [
    plain('restart'),
    ...(thread === 'paused' ? [plain('resume')] : pauses),
    ...(isolated ? [] : [plain('isolate')]),
    ...(hasCuts ? [plain('rejoin')] : []),
    plain('kill'),
  ];
}
