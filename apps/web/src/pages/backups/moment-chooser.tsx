import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { History } from 'lucide-react';
import { useState } from 'react';
import { momentQuery } from '../../shared/api/past.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatInputTime, formatShortStamp } from '../../shared/i18n/format.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Field } from '../../shared/ui/controls/field.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { useBackupTexts } from './en.ts';

/** Offers the moments between the backups, if the tap has recorded any. */
export function MomentChooser() {
  const t = useBackupTexts();
  const navigate = useNavigate();
  // The answer for any moment says where the history begins.
  const fromMs = useQuery({ ...momentQuery('0'), staleTime: 0 }).data?.from?.atMs ?? null;
  const [time, setTime] = useState<string | null>(null);
  if (fromMs === null) return null;
  const open = (): void => {
    const at = String(Date.parse(time ?? ''));
    void navigate({ to: '/c/$conn/tree', params: { conn: currentEnsemble }, search: { at } });
  };
  return (
    <div className="row">
      <span className="label">{t('moment.since', { time: formatShortStamp(fromMs) })}</span>
      <Button onClick={() => setTime(formatInputTime(Date.now()))}>
        <History size={14} />
        {t('moment.choose')}
      </Button>
      {time === null ? null : (
        <Dialog title={t('moment.title')} onClose={() => setTime(null)}>
          <Form className={dialogCss.form} onSubmit={open}>
            <p className={dialogCss.note}>{t('moment.effect')}</p>
            <Field
              label={t('column.time')}
              type="datetime-local"
              step={1}
              min={formatInputTime(fromMs)}
              value={time}
              onText={setTime}
              required
            />
            <DialogActions onCancel={() => setTime(null)}>
              <Button type="submit" variant="primary">
                {t('open')}
              </Button>
            </DialogActions>
          </Form>
        </Dialog>
      )}
    </div>
  );
}
