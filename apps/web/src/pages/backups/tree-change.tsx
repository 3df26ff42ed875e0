import { Link } from '@tanstack/react-router';
import type { BackupView } from '@vivarium/contract';
import { useState } from 'react';
import { acceptTreeMutation } from '../../shared/api/backups.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { Button, buttonClass } from '../../shared/ui/controls/button.tsx';
import { IntentButton } from '../../shared/ui/controls/intent-button.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions } from '../../shared/ui/overlays/dialog.tsx';
import { ProblemCallout } from './backup-details.tsx';
import css from './backups.module.css';
import { useBackupTexts } from './en.ts';

/** Says that the newest backup does not hold the earlier tree, and offers the last good one or to accept the change. */
export function TreeChangeNotice({ backup: { id, treeChange } }: { readonly backup: BackupView }) {
  const t = useBackupTexts();
  const [isAsking, setAsking] = useState(false);
  const { submit, isPending, fault } = useSubmit(acceptTreeMutation);
  if (treeChange === undefined) return null;
  const { problem, lastGoodId } = treeChange;
  const close = () => setAsking(false);
  return (
    <div className={css.stack}>
      <ProblemCallout tone="failure" problem={problem} />
      <div className="row">
        {lastGoodId === null ? null : (
          <Link
            to="/c/$conn/backups"
            params={{ conn: currentEnsemble }}
            search={{ id: lastGoodId }}
            replace
            className={buttonClass('plain')}
          >
            {t('change.good')}
          </Link>
        )}
        <Button onClick={() => setAsking(true)}>{t('change.accept')}</Button>
      </div>
      {isAsking ? (
        <Dialog title={t('change.title')} danger onClose={close}>
          <p>{t('change.effect')}</p>
          <FaultNote fault={fault} />
          <DialogActions onCancel={close}>
            <IntentButton disabled={isPending} onClick={() => void submit(id, { onSuccess: close })}>
              {t('change.submit')}
            </IntentButton>
          </DialogActions>
        </Dialog>
      ) : null}
    </div>
  );
}
