import type { BackupRetention, BackupsView, SavedSchedule } from '@vivarium/contract';
import { DAY_MS, HOUR_MS } from '@vivarium/timeline';
import { useState } from 'react';
import { saveScheduleMutation } from '../../shared/api/backups.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Field, Select } from '../../shared/ui/controls/field.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { IntentButton } from '../../shared/ui/controls/intent-button.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { showDoneToast } from '../../shared/ui/overlays/toast.ts';
import css from './backups.module.css';
import { useBackupTexts } from './en.ts';
import { useBackupLabels } from './use-backup-labels.ts';

const INTERVALS_MS = [1, 3, 6, 12].map((hours) => hours * HOUR_MS);
const UNITS_MS = { all: DAY_MS, daily: DAY_MS, weekly: 7 * DAY_MS };
const TIERS = ['all', 'daily', 'weekly'] as const;
const USUAL: BackupRetention = { allMs: 2 * DAY_MS, dailyMs: 7 * DAY_MS, weeklyMs: 28 * DAY_MS };

/** The fields as typed. `when` is `never`, `daily` or an interval in ms. */
type ScheduleForm = Record<'when' | 'time' | 'zone' | (typeof TIERS)[number], string>;

function formOf({ schedule, retention }: BackupsView): ScheduleForm {
  const countOf = (tier: (typeof TIERS)[number]) =>
    String((retention ?? USUAL)[`${tier}Ms`] / UNITS_MS[tier]);
  return {
    when: schedule?.at ? 'daily' : String(schedule?.everyMs ?? 6 * HOUR_MS),
    time: schedule?.at ?? '02:00',
    zone: schedule?.at ? schedule.timeZone : Intl.DateTimeFormat().resolvedOptions().timeZone,
    all: countOf('all'),
    daily: countOf('daily'),
    weekly: countOf('weekly'),
  };
}

function scheduleIn(form: ScheduleForm): SavedSchedule | null {
  if (form.when === 'never') return null;
  const msOf = (tier: (typeof TIERS)[number]) => Number(form[tier]) * UNITS_MS[tier];
  return {
    when: form.when === 'daily' ? `${form.time} ${form.zone}` : Number(form.when),
    keep: { allMs: msOf('all'), dailyMs: msOf('daily'), weeklyMs: msOf('weekly') },
  };
}

interface ScheduleDialogProps {
  readonly view: BackupsView;
  readonly onClose: () => void;
}

/** Sets the schedule and the retention. Backups that the retention would delete are listed and must be confirmed. */
export function ScheduleDialog({ view, onClose }: ScheduleDialogProps) {
  const t = useBackupTexts();
  const { period } = useBackupLabels();
  const [form, setForm] = useState(() => formOf(view));
  const { submit, isPending, data, fault, reset } = useSubmit(saveScheduleMutation);
  const expiring = data?.expiring ?? [];
  const set = (key: keyof ScheduleForm) => (text: string) => {
    if (isPending) return;
    reset();
    setForm({ ...form, [key]: text });
  };
  const onSuccess = ({ isSaved }: { readonly isSaved: boolean }): void => {
    if (!isSaved) return;
    showDoneToast(t('schedule.done'));
    onClose();
  };
  const save = (confirmed: string[]) => void submit({ schedule: scheduleIn(form), confirmed }, { onSuccess });
  const intervals = new Set([
    ...INTERVALS_MS,
    ...(view.schedule?.at === null ? [view.schedule.everyMs] : []),
  ]);
  return (
    <Dialog title={t('schedule')} onClose={onClose}>
      <Form className={dialogCss.form} onSubmit={() => save([])}>
        <Select label={t('schedule.every')} value={form.when} onChoose={set('when')}>
          {[...intervals].map((ms) => (
            <option key={ms} value={ms}>
              {t('every', { span: period(ms) })}
            </option>
          ))}
          <option value="daily">{t('schedule.daily')}</option>
          <option value="never">{t('schedule.none')}</option>
        </Select>
        {form.when === 'daily' ? (
          <Field
            label={t('schedule.time', { zone: form.zone })}
            type="time"
            value={form.time}
            onText={set('time')}
            required
          />
        ) : null}
        {form.when === 'never'
          ? null
          : TIERS.map((tier) => (
              <Field
                key={tier}
                label={t(`keepFor.${tier}`)}
                type="number"
                min={0}
                max={9_999}
                value={form[tier]}
                onText={set(tier)}
                required
              />
            ))}
        <p className={dialogCss.note}>{t(form.when === 'never' ? 'schedule.off' : 'schedule.effect')}</p>
        {expiring.length === 0 ? null : (
          <div className={css.stack} role="alert">
            <p className="caution">{t('schedule.expiring', { n: expiring.length })}</p>
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
            <ul className={`mono ${css.expiring}`} tabIndex={0}>
              {expiring.map(({ id, atMs }) => (
                <li key={id} title={id}>
                  {formatTimestamp(atMs)}
                </li>
              ))}
            </ul>
          </div>
        )}
        <FaultNote fault={fault} />
        <DialogActions onCancel={onClose}>
          {expiring.length === 0 ? (
            <Button type="submit" variant="primary" aria-disabled={isPending}>
              {t('schedule.save')}
            </Button>
          ) : (
            <IntentButton onClick={() => save(expiring.map(({ id }) => id))}>
              {t('schedule.saveAndDelete', { n: expiring.length })}
            </IntentButton>
          )}
        </DialogActions>
      </Form>
    </Dialog>
  );
}
