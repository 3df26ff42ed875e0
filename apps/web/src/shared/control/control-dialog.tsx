import type { ControlBody, EnsembleView } from '@vivarium/contract';
import { useState } from 'react';
import { Checkbox } from '../ui/controls/field.tsx';
import { IntentButton } from '../ui/controls/intent-button.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { Dialog, DialogActions } from '../ui/overlays/dialog.tsx';
import { controlText, effectOf } from './effect.ts';
import { useControlTexts } from './en.ts';
import { useSendControls } from './use-control.ts';

export interface ControlDialogProps {
  readonly ensemble: EnsembleView;
  readonly controls: readonly ControlBody[];
  readonly onClose: () => void;
}

/** Confirmation dialog for actions on members or links. The predicted effect is updated while it is open. */
export function ControlDialog({ ensemble, controls, onClose }: ControlDialogProps) {
  const t = useControlTexts();
  const { send, isPending, fault } = useSendControls();
  const [isSure, setSure] = useState(false);
  const { text, stopsWrites } = effectOf(ensemble, controls, t);
  const actionLabel = controlText('act', ensemble, controls, t);
  const confirm = async () => {
    if (await send(ensemble, controls)) onClose();
  };
  return (
    <Dialog title={t('question', { act: actionLabel })} danger onClose={onClose}>
      <p data-testid="control-effect">{text}</p>
      {stopsWrites ? (
        <Checkbox className="check caution" checked={isSure} onCheck={setSure}>
          <span>{t('stopWrites')}</span>
        </Checkbox>
      ) : null}
      <FaultNote fault={fault} />
      <DialogActions onCancel={onClose} autoFocus>
        <IntentButton disabled={isPending || (stopsWrites && !isSure)} onClick={() => void confirm()}>
          {actionLabel}
        </IntentButton>
      </DialogActions>
    </Dialog>
  );
}
