import { type ControlBody, type EnsembleView, type MemberView, PAUSES_MS } from '@vivarium/contract';
import { useState } from 'react';
import { effectOf } from '../../../shared/control/effect.ts';
import { type ControlTranslate, useControlTexts } from '../../../shared/control/en.ts';
import { needsIntent, useControl } from '../../../shared/control/use-control.ts';
import { isInQuorum, isLeadingMember } from '../../../shared/member/appearance.ts';
import { hasCapability } from '../../../shared/stores/capabilities.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { useEnsembleTexts } from '../en.ts';
import css from '../ensemble.module.css';

interface Action {
  readonly key: string;
  readonly text: string;
  readonly control: ControlBody;
}

/**
 * Action buttons of a member, with a note that explains the hovered or focused button. The only action for an external
 * member is handing over leadership.
 */
export function MemberActions({ ensemble, member }: { ensemble: EnsembleView; member: MemberView }) {
  const t = useControlTexts();
  const tEnsemble = useEnsembleTexts();
  const { act, disabledReason, fault, isSending } = useControl(ensemble);
  const hasCuts = ensemble.standing.cuts.some(({ a, b }) => a === member.id || b === member.id);
  const isLeader = isLeadingMember(member, ensemble.standing);
  const actions = [
    ...(isLeader && isVivariums(member) && hasSuccessor(ensemble) ? [handOver(member, t)] : []),
    ...(hasCapability(ensemble, 'controls') ? actionsOf(member, hasCuts, t) : []),
  ];
  const [aimed, setAimed] = useState<string | null>(null);
  const reported = actions.find(({ key }) => key === aimed) ?? actions[0];
  const noteId = `consequence-${member.id}`;
  if (actions.length === 0) return null;
  return (
    <div className={css.actions} data-testid={`actions-${member.name}`}>
      <div className={css.buttons}>
        {actions.map(({ key, text, control }) => (
          <Button
            key={key}
            variant={needsIntent(ensemble, control) ? 'danger' : 'plain'}
            disabledReason={disabledReason}
            disabled={isSending}
            aria-describedby={noteId}
            onFocus={() => setAimed(key)}
            onPointerEnter={() => setAimed(key)}
            onClick={() => act(control)}
          >
            {text}
          </Button>
        ))}
      </div>
      <p id={noteId} className={css.consequence} data-testid="consequence">
        {disabledReason ??
          (reported === undefined
            ? null
            : tEnsemble('ifPressed', {
                button: reported.text,
                effect: effectOf(ensemble, [reported.control], t).text,
              }))}
      </p>
      <FaultNote fault={fault} />
    </div>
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
    plain('kill'),
    ...(thread === 'paused' ? [plain('resume')] : pauses),
    plain('restart'),
    ...(isolated ? [] : [plain('isolate')]),
    ...(hasCuts ? [plain('rejoin')] : []),
  ];
}
