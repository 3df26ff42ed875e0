import type { Fault, MembersView } from '@vivarium/contract';
import { useState } from 'react';
import { GuardFields, useGuardDraft } from '../../shared/guard/guard-fields.tsx';
import { Button } from '../../shared/ui/button.tsx';
import { Dialog, dialogCss } from '../../shared/ui/dialog.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { IntentButton } from '../../shared/ui/intent-button.tsx';
import { api } from '../../shared/wire/api.ts';
import { faultOf } from '../../shared/wire/fault.ts';
import { useMembersTexts } from './en.ts';
import { Margins } from './margins.tsx';
import type { Step } from './plan.ts';

interface StepDialogProps {
  readonly title: string;
  readonly step: Step;
  /** Version of the ensemble configuration that the `reconfig` request will change. */
  readonly version: string;
  readonly onDone: (members: MembersView) => void;
  readonly onClose: () => void;
}

/** Dialog for one step of a membership change. Shows the `reconfig` request and sends it on confirmation. */
export function StepDialog({ title, step, version, onDone, onClose }: StepDialogProps) {
  const mt = useMembersTexts();
  const draft = useGuardDraft('/zookeeper/config');
  const [fault, setFault] = useState<Fault | null>(null);
  const [isSending, setSending] = useState(false);
  const { joining, leaving } = step;
  const send = async () => {
    setSending(true);
    try {
      onDone(await api.changeMembers({ joining, leaving, version, guard: draft.guard }));
    } catch (error) {
      setFault(faultOf(error));
      setSending(false);
    }
  };
  const words = [
    ...(joining === null ? [] : ['-add', joining]),
    ...(leaving === null ? [] : ['-remove', leaving]),
  ];
  return (
    <Dialog title={title} danger onClose={onClose}>
      <p className={`mono ${dialogCss.op}`}>{['reconfig', ...words].join(' ')}</p>
      <Margins {...step} />
      <GuardFields draft={draft} />
      {fault === null ? null : <FaultNote fault={fault} />}
      <div className={dialogCss.actions}>
        <Button onClick={onClose}>{mt('cancel')}</Button>
        <IntentButton disabled={isSending || !draft.isReady} onClick={() => void send()}>
          {mt('send')}
        </IntentButton>
      </div>
    </Dialog>
  );
}
