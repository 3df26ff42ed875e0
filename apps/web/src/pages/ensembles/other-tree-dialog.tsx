import type { LeftBackups } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { escapeInvisible } from '../../shared/path.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { useAddTexts } from './add-en.ts';

interface OtherTreeDialogProps {
  readonly backups: LeftBackups;
  readonly onSave: () => void;
  readonly onCancel: () => void;
}

/** Says what happens to the schedule and the earlier backups if a connection changes to another tree. */
export function OtherTreeDialog({ backups, onSave, onCancel }: OtherTreeDialogProps): ReactNode {
  const t = useAddTexts();
  const { hasSchedule, count, store } = backups;
  return (
    <Dialog title={t('otherTree.title')} onClose={onCancel}>
      <p className={dialogCss.note}>{t(hasSchedule ? 'otherTree.schedule' : 'otherTree.noSchedule')}</p>
      {count === 0 ? null : (
        <p className={dialogCss.note}>
          {t('otherTree.backups', { n: count })} <span className="mono">{escapeInvisible(store)}</span>
        </p>
      )}
      <DialogActions onCancel={onCancel}>
        <Button variant="primary" onClick={onSave}>
          {t('otherTree.save')}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
