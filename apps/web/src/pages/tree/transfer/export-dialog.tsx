import type { ChildSelection } from '@vivarium/contract';
import { exportMutation } from '../../../shared/api/transfer.ts';
import { JobReport } from '../../../shared/jobs/job-report.tsx';
import { useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { visible } from '../../../shared/path.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { Dialog, DialogActions } from '../../../shared/ui/dialog.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';

export interface ExportDialogProps {
  readonly path: string;
  /** Exports only these children, with their descendants. */
  readonly selection?: ChildSelection;
  /** Exports from the tree of this moment. */
  readonly at?: string;
  readonly onClose: () => void;
}

export function ExportDialog({ path, selection, at, onClose }: ExportDialogProps) {
  const t = useTransferTexts();
  const { submit, job, fault } = useJobSubmit(exportMutation);
  return (
    <Dialog title={t('export.title')} onClose={onClose}>
      <p>{t(selection ? 'export.selected' : 'export.note', { path: visible(path) })}</p>
      {job === undefined ? null : <JobReport job={job} />}
      <FaultNote fault={fault} />
      <DialogActions onClose={onClose}>
        {job === undefined ? (
          <Button
            look="primary"
            autoFocus
            onClick={() => void submit({ path, ...(selection && { selection }), ...(at && { at }) })}
          >
            {t('export.start')}
          </Button>
        ) : null}
      </DialogActions>
    </Dialog>
  );
}
