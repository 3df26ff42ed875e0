import { useState } from 'react';
import { switchEnsembleMutation } from '../api/ensembles.ts';
import { useSubmit } from '../api/use-submit.ts';
import { useShortenNames } from '../stores/member-names.ts';
import { Button } from '../ui/controls/button.tsx';
import css from '../ui/notes/banner.module.css';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../ui/overlays/dialog.tsx';
import { useSavedTexts } from './saved-en.ts';
import { useCurrentSavedConnection } from './use-saved.ts';

/** Names the found members that could take over the session, and asks whether they may get the login. */
export function WithheldLogin({ addresses }: { readonly addresses: string }) {
  const t = useSavedTexts();
  const saved = useCurrentSavedConnection();
  const shorten = useShortenNames();
  const [isAsking, setAsking] = useState(false);
  const { submit, isPending, fault } = useSubmit(switchEnsembleMutation);
  const close = (): void => setAsking(false);
  // The server restarts this ensemble's dashboard.
  const send = (name: string): void =>
    void submit({ name, part: 'trustFoundMembers', isOn: true }, { onSuccess: () => location.reload() });
  return (
    <>
      <div className={css.line} data-testid="withheld-login">
        <span>
          {t('withheld', { addresses: shorten(addresses) })} {saved === null ? t('withheld.byFlag') : null}
        </span>
        {saved ? <Button onClick={() => setAsking(true)}>{t('withheld.use')}</Button> : null}
      </div>
      {saved && isAsking ? (
        <Dialog title={t('withheld.title')} onClose={close}>
          <p className={dialogCss.note}>{t('withheld.note', { addresses })}</p>
          <p className={dialogCss.note}>
            {t('cost.trustFoundMembers')} {t('reconnects')}
          </p>
          <FaultNote fault={fault} />
          <DialogActions onCancel={close}>
            <Button variant="danger" disabled={isPending} onClick={() => send(saved.name)}>
              {t('withheld.send')}
            </Button>
          </DialogActions>
        </Dialog>
      ) : null}
    </>
  );
}
