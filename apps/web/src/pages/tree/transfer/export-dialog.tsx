import { exportMutation } from '../../../shared/api/transfer.ts';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { visible } from '../../../shared/path.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { dialogCss as css, Dialog } from '../../../shared/ui/dialog.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';

export function ExportDialog({ path, onClose }: { readonly path: string; readonly onClose: () => void }) {
  const t = useTransferTexts();
  const { submit, job, fault } = useJobSubmit(exportMutation);
  return (
    <Dialog title={t('export.title')} onClose={onClose}>
      <p>{t('export.note', { path: visible(path) })}</p>
      {job === undefined ? null : <JobProgress job={job} />}
      {fault === null ? null : <FaultNote fault={fault} />}
      <div className={css.actions}>
        <Button onClick={onClose}>{t('close')}</Button>
        {job === undefined ? (
          <Button look="primary" autoFocus onClick={() => void submit({ path })}>
            {t('export.start')}
          </Button>
        ) : null}
      </div>
    </Dialog>
  );
}
