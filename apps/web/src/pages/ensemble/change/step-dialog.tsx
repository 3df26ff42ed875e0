import { changeMembersMutation } from '../../../shared/api/members.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { GuardFields, useGuardDraftFor } from '../../../shared/guard/guard-fields.tsx';
import { IntentButton } from '../../../shared/ui/controls/intent-button.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../../../shared/ui/overlays/dialog.tsx';
import { useMembersTexts } from './en.ts';
import { QuorumMarginsNote } from './margins.tsx';
import type { ReconfigStep } from './plan.ts';

interface StepDialogProps {
  readonly title: string;
  readonly step: ReconfigStep;
  /** Version of the ensemble configuration that the `reconfig` request will change. */
  readonly version: string;
  readonly onClose: () => void;
}

/** Dialog for one step of a membership change. Shows the `reconfig` request and sends it on confirmation. */
export function StepDialog({ title, step, version, onClose }: StepDialogProps) {
  const t = useMembersTexts();
  const draft = useGuardDraftFor('operate', ['/zookeeper/config'], ['/zookeeper/config']);
  const { submit, isPending, fault } = useSubmit(changeMembersMutation);
  const { joining, leaving } = step;
  const send = () => submit({ joining, leaving, version, guard: draft.guard }, { onSuccess: onClose });
  const words = [
    ...(joining === null ? [] : ['-add', joining]),
    ...(leaving === null ? [] : ['-remove', leaving]),
  ];
  return (
    <Dialog title={title} danger onClose={onClose}>
      <p className={`mono ${dialogCss.op}`}>{['reconfig', ...words].join(' ')}</p>
      <QuorumMarginsNote {...step} />
      <GuardFields draft={draft} />
      <FaultNote fault={fault} />
      <DialogActions onCancel={onClose}>
        <IntentButton disabled={isPending || !draft.isReady} onClick={() => void send()}>
          {t('send')}
        </IntentButton>
      </DialogActions>
    </Dialog>
  );
}
