import type { Finding } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { useState } from 'react';
import { muteMutation } from '../api/health.ts';
import { useSubmit } from '../api/use-submit.ts';
import { escapeInvisible } from '../path.ts';
import { Button } from '../ui/controls/button.tsx';
import { Field, Select } from '../ui/controls/field.tsx';
import { Form } from '../ui/controls/form.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../ui/overlays/dialog.tsx';
import { showDoneToast } from '../ui/overlays/toast.ts';
import { useLocalText } from './finding-parts.tsx';
import { useMuteTexts } from './mute-en.ts';

const PERIODS_H = [1, 8, 24, 7 * 24, 30 * 24, 365 * 24];
/** The server's limit. */
export const REASON_CHARS_MAX = 500;

interface MuteDialogProps {
  readonly finding: Finding;
  /** Further findings that are muted with it, and the sentence about them all. */
  readonly alike?: readonly Finding[];
  readonly text?: string;
  readonly onClose: () => void;
}

/** Asks for the reason and the period of a mute. */
export function MuteDialog({ finding, alike = [], text, onClose }: MuteDialogProps) {
  const t = useMuteTexts();
  const local = useLocalText();
  const [reason, setReason] = useState('');
  const [hours, setHours] = useState(24);
  const [unit, setUnit] = useState('');
  const units = alike.length === 0 ? (finding.units ?? []) : [];
  const { submit, isPending, fault } = useSubmit(muteMutation);
  const onSuccess = (): void => {
    showDoneToast(unit === '' ? t('mute.done') : t('mute.unitDone', { unit: escapeInvisible(unit) }));
    onClose();
  };
  const onSubmit = (): void => {
    const body = { reason: reason.trim(), forMs: hours * HOUR_MS, ...(unit !== '' && { units: [unit] }) };
    const bodies = [finding, ...alike].map(({ id }) => ({ id, ...body }));
    void submit(bodies, { onSuccess });
  };
  return (
    <Dialog title={t('mute.title')} onClose={onClose}>
      <Form className={dialogCss.form} onSubmit={onSubmit}>
        <p className={dialogCss.op}>{text ?? local(finding.text)}</p>
        <p className={dialogCss.note}>{t('mute.effect')}</p>
        <Field
          label={t('mute.reason')}
          isMono={false}
          value={reason}
          maxLength={REASON_CHARS_MAX}
          onText={setReason}
          required
        />
        <Select label={t('mute.period')} value={hours} onChoose={(chosen) => setHours(Number(chosen))}>
          {PERIODS_H.map((n) => (
            <option key={n} value={n}>
              {n < 24 ? t('mute.hours', { n }) : t('mute.days', { n: n / 24 })}
            </option>
          ))}
        </Select>
        {units.length < 2 ? null : (
          <Select label={t('mute.units')} value={unit} onChoose={setUnit}>
            <option value="">{t('mute.allUnits')}</option>
            {units.map((name) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
          </Select>
        )}
        <FaultNote fault={fault} />
        <DialogActions onCancel={onClose}>
          <Button type="submit" variant="primary" disabled={isPending || reason.trim() === ''}>
            {t('mute.submit')}
          </Button>
        </DialogActions>
      </Form>
    </Dialog>
  );
}
