import { useState } from 'react';
import { countOf } from '../../../shared/jobs/job-labels.ts';
import { JobReport } from '../../../shared/jobs/job-report.tsx';
import { isSelection, type Scope, titlePath } from '../../../shared/jobs/scope.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Checkbox, Select } from '../../../shared/ui/controls/field.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions } from '../../../shared/ui/overlays/dialog.tsx';
import { showDoneToast, showToast } from '../../../shared/ui/overlays/toast.ts';
import { useExport } from './use-export.ts';

export interface ExportDialogProps extends Scope {
  /** Exports from the tree of this moment. */
  readonly at?: string;
  readonly onClose: () => void;
}

/** Downloads a subtree or a selection. It stays open only to list what the file lacks. */
export function ExportDialog({ onClose, ...requested }: ExportDialogProps) {
  const t = useTransferTexts();
  const [format, setFormat] = useState<'jsonl' | 'zip'>('jsonl');
  const [dropAcls, setDropAcls] = useState(false);
  const { start, job, fault } = useExport((saved) => {
    const text = t('export.done', { n: countOf(saved, 'nodes') });
    // The dialog stays open to list what the file lacks.
    if (saved.items > 0) return showToast(text);
    showDoneToast(text);
    onClose();
  });
  const title = t(isSelection(requested) ? 'export.selected' : 'export.title', {
    path: titlePath(requested.path),
  });
  return (
    <Dialog title={title} onClose={onClose}>
      {job === undefined ? (
        <>
          <Select
            label={t('export.format')}
            value={format}
            onChoose={(chosen) => setFormat(chosen === 'zip' ? chosen : 'jsonl')}
          >
            <option value="jsonl">{t('export.jsonl')}</option>
            <option value="zip">{t('export.zip')}</option>
          </Select>
          <p className="soft">{t(format === 'zip' ? 'export.files' : 'export.note')}</p>
          {format === 'zip' ? (
            <Checkbox className="check" checked={dropAcls} onCheck={setDropAcls}>
              {t('export.dropAcls')}
            </Checkbox>
          ) : null}
        </>
      ) : (
        <JobReport job={job} />
      )}
      <FaultNote fault={fault} />
      <DialogActions {...(job === undefined ? { onCancel: onClose } : { onClose })}>
        {job === undefined ? (
          <Button
            variant="primary"
            onClick={() => start({ ...requested, format, dropAcls: dropAcls && format === 'zip' })}
          >
            {t('export.start')}
          </Button>
        ) : null}
      </DialogActions>
    </Dialog>
  );
}
