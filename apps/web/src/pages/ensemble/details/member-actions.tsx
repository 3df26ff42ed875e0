import type { EnsembleView, MemberView } from '@vivarium/contract';
import { ChevronDown } from 'lucide-react';
import { useControlTexts } from '../../../shared/control/en.ts';
import { listMemberControls, type MemberControl } from '../../../shared/control/member-controls.ts';
import type { useControl } from '../../../shared/control/use-control.ts';
import { isLeadingMember } from '../../../shared/member/appearance.ts';
import { Menu } from '../../../shared/ui/overlays/menu.tsx';

interface MemberActionsProps {
  readonly ensemble: EnsembleView;
  readonly member: MemberView;
  readonly sender: ReturnType<typeof useControl>;
}

/** The menu of a member's actions. */
export function MemberActions({ ensemble, member, sender }: MemberActionsProps) {
  const t = useControlTexts();
  const controls = listMemberControls(ensemble, member);
  if (controls.length === 0) return null;
  const getText = (control: MemberControl): string => {
    const { action } = control;
    if (action === 'pause') return t('short.pause', { s: (control.forMs ?? 0) / 1_000 });
    if (action === 'restart' && member.thread === 'killed') return t('short.start');
    return action === 'isolate' && isLeadingMember(member, ensemble.standing)
      ? t('isolateLeader')
      : t(`short.${action}`);
  };
  return (
    <Menu
      label={t('actions')}
      face={
        <>
          {t('actions')}
          <ChevronDown size={14} />
        </>
      }
      items={controls.map((control) => ({
        id: JSON.stringify(control),
        text: getText(control),
        isDangerous: control.action === 'kill',
        disabled: sender.isSending,
        disabledReason: sender.disabledReason,
        run: () => sender.act(control),
      }))}
    />
  );
}
