import type { BackupsView } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { useState } from 'react';
import { useCurrentSavedConnection } from '../../shared/connection/use-saved.ts';
import { Copyable } from '../../shared/health/finding-parts.tsx';
import { SegmentedControl } from '../../shared/ui/button.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/dialog.tsx';
import { Field } from '../../shared/ui/field.tsx';
import { INTERVALS, type Interval, scheduleSetting } from './commands.ts';
import { useBackupTexts } from './en.ts';

const NIGHT = '02:00';

interface ScheduleDialogProps {
  readonly view: BackupsView;
  readonly onClose: () => void;
}

/** Composes the flags or the yaml for a schedule. Backups hold every secret, so the page cannot set anything. */
export function ScheduleDialog({ view, onClose }: ScheduleDialogProps) {
  const t = useBackupTexts();
  const { configuredBy, schedule, retention } = view;
  const current = schedule && (schedule.at === null ? `${schedule.everyMs / HOUR_MS}h` : 'daily');
  const [interval, choose] = useState<Interval>(INTERVALS.find((each) => each === current) ?? '6h');
  const [time, setTime] = useState(schedule?.at ?? NIGHT);
  // The flags for backups apply only to the ensemble of the command line.
  const saved = useCurrentSavedConnection();
  const setting = scheduleSetting(view, interval, time || NIGHT);
  return (
    <Dialog title={t('schedule.title')} onClose={onClose}>
      <div>
        <SegmentedControl
          label={t('schedule.every')}
          value={interval}
          options={INTERVALS.map((value) => ({ value, text: t(`interval.${value}`) }))}
          onChoose={choose}
        />
      </div>
      {interval === 'daily' ? (
        <Field label={t('schedule.time')} type="time" value={time} onText={setTime} />
      ) : null}
      <div>
        <p>{t(saved ? 'schedule.saved' : `schedule.${configuredBy}`)}</p>
        <Copyable text={saved ? `--connect-config vivarium.yaml ${setting}` : setting} />
      </div>
      {retention === null ? <p>{t('schedule.keep')}</p> : null}
      <p className={dialogCss.note}>{t(`schedule.${configuredBy}More`)}</p>
      <p className={dialogCss.note}>{t('schedule.why')}</p>
      <DialogActions onClose={onClose} />
    </Dialog>
  );
}
