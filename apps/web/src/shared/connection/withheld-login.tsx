import { useState } from 'react';
import { switchEnsembleMutation } from '../api/ensembles.ts';
import { useSubmit } from '../api/use-submit.ts';
import { useShorten } from '../stores/member-names.ts';
import css from '../ui/banner.module.css';
import { Button } from '../ui/button.tsx';
import { Dialog, DialogActions, dialogCss } from '../ui/dialog.tsx';
import { FaultNote } from '../ui/fault-note.tsx';
import { useSavedTexts } from './saved-en.ts';
import { useSavedHere } from './use-saved.ts';

/** Names the found members that could take over the session, and asks whether they may get the login. */
export function WithheldLogin({ addresses }: { readonly addresses: string }) {
  const st = useSavedTexts();
  const saved = useSavedHere();
  const shorten = useShorten();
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
          {st('withheld', { addresses: shorten(addresses) })} {saved === null ? st('withheld.byFlag') : null}
        </span>
        {saved ? <Button onClick={() => setAsking(true)}>{st('withheld.use')}</Button> : null}
      </div>
      {saved && isAsking ? (
        <Dialog title={st('withheld.title')} onClose={close}>
          <p className={dialogCss.note}>{st('withheld.note', { addresses })}</p>
          <p className={dialogCss.note}>
            {st('cost.trustFoundMembers')} {st('reconnects')}
          </p>
          <FaultNote fault={fault} />
          <DialogActions onCancel={close}>
            <Button look="danger" disabled={isPending} onClick={() => send(saved.name)}>
              {st('withheld.send')}
            </Button>
          </DialogActions>
        </Dialog>
      ) : null}
    </>
  );
}
