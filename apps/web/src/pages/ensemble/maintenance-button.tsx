import type { MemberView } from '@vivarium/contract';
import { MINUTE_MS } from '@vivarium/timeline';
import { Wrench } from 'lucide-react';
import { useState } from 'react';
import { startMaintenanceMutation } from '../../shared/api/health.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useActiveWindows } from '../../shared/health/maintenance.tsx';
import { REASON_CHARS_MAX } from '../../shared/health/mute-dialog.tsx';
import { useMuteTexts } from '../../shared/health/mute-en.ts';
import { formatShortStamp } from '../../shared/i18n/format.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Field, Select } from '../../shared/ui/controls/field.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { showDoneToast } from '../../shared/ui/overlays/toast.ts';

const PERIODS_MIN = [15, 30, 60, 120, 240, 480, 1_440];

interface MaintenanceProps {
  readonly members: readonly MemberView[];
  /** The member that the user has selected, if any. */
  readonly selected: MemberView | undefined;
}

export function MaintenanceButton(props: MaintenanceProps) {
  const t = useMuteTexts();
  const disabledReason = useRightDisabledReason('operate');
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <Button variant="quiet" disabledReason={disabledReason} onClick={() => setIsOpen(true)}>
        <Wrench size={14} />
        {t('maintenance.open')}
      </Button>
      {isOpen ? <MaintenanceDialog {...props} onClose={() => setIsOpen(false)} /> : null}
    </>
  );
}

function MaintenanceDialog({
  members,
  selected,
  onClose,
}: MaintenanceProps & { readonly onClose: () => void }) {
  const t = useMuteTexts();
  const [member, setMember] = useState(selected?.name ?? '');
  const [reason, setReason] = useState('');
  const [minutes, setMinutes] = useState(60);
  const replaced = useActiveWindows().find((each) => (each.member ?? '') === member);
  const { submit, isPending, fault } = useSubmit(startMaintenanceMutation);
  const onSuccess = (): void => {
    showDoneToast(t('maintenance.started'));
    onClose();
  };
  const onSubmit = (): void => {
    const body = { reason: reason.trim(), forMs: minutes * MINUTE_MS };
    void submit(member === '' ? body : { ...body, member }, { onSuccess });
  };
  return (
    <Dialog title={t('maintenance.title')} onClose={onClose}>
      <Form className={dialogCss.form} onSubmit={onSubmit}>
        <p className={dialogCss.note}>{t('maintenance.effect')}</p>
        <Field
          label={t('mute.reason')}
          isMono={false}
          value={reason}
          maxLength={REASON_CHARS_MAX}
          onText={setReason}
          required
        />
        <Select label={t('mute.units')} value={member} onChoose={setMember}>
          <option value="">{t('maintenance.ensemble')}</option>
          {members.map(({ id, name }) => (
            <option key={id} value={name}>
              {name}
            </option>
          ))}
        </Select>
        <Select label={t('mute.period')} value={minutes} onChoose={(chosen) => setMinutes(Number(chosen))}>
          {PERIODS_MIN.map((n) => (
            <option key={n} value={n}>
              {n < 60 ? t('maintenance.minutes', { n }) : t('mute.hours', { n: n / 60 })}
            </option>
          ))}
        </Select>
        {replaced === undefined ? null : (
          <p className={dialogCss.note}>
            {t('maintenance.replaces', { time: formatShortStamp(replaced.untilMs) })}
          </p>
        )}
        <FaultNote fault={fault} />
        <DialogActions onCancel={onClose}>
          <Button type="submit" variant="primary" disabled={isPending || reason.trim() === ''}>
            {t('maintenance.start')}
          </Button>
        </DialogActions>
      </Form>
    </Dialog>
  );
}
