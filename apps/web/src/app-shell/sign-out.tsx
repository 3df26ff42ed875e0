import { useQuery } from '@tanstack/react-query';
import type { Me } from '@vivarium/contract';
import { LogOut } from 'lucide-react';
import { useState } from 'react';
import { meQuery, signOutMutation } from '../shared/api/sign-in.ts';
import { useSubmit } from '../shared/api/use-submit.ts';
import { useGuardTexts } from '../shared/guard/en.ts';
import { basePath } from '../shared/http/address.ts';
import { isSignedOut } from '../shared/http/fault.ts';
import { forgetKey } from '../shared/http/key.ts';
import { formatTimestamp } from '../shared/i18n/format.ts';
import { Button } from '../shared/ui/button.tsx';
import { Dialog, DialogActions, dialogCss } from '../shared/ui/dialog.tsx';
import { FaultNote } from '../shared/ui/fault-note.tsx';

/** Shows who is signed in, and ends the session of this browser. */
export function SignOut() {
  const t = useGuardTexts();
  const [isOpen, setOpen] = useState(false);
  const { submit, fault } = useSubmit(signOutMutation);
  const { data: me } = useQuery(meQuery);
  const name = me?.name ?? null;
  const signOut = () =>
    submit(undefined, {
      onSuccess: ({ next }) => leave(next),
      onError: (refusal) => isSignedOut(refusal) && leave(),
    });
  return (
    <>
      <Button onClick={() => setOpen(true)}>
        <LogOut size={15} />
        <span className="cut">{name === null ? t('signOut') : `${name}: ${t('signOut')}`}</span>
      </Button>
      {isOpen ? (
        <Dialog title={name ?? t('signOut.title')} onClose={() => setOpen(false)}>
          <p className={dialogCss.note}>
            {me === undefined || name === null ? t('signOut.note') : sinceOf(me, t)}
          </p>
          {fault === null || isSignedOut(fault) ? null : <FaultNote fault={fault} />}
          <DialogActions onCancel={() => setOpen(false)}>
            <Button variant="primary" onClick={() => void signOut()}>
              {t('signOut')}
            </Button>
          </DialogActions>
        </Dialog>
      ) : null}
    </>
  );
}

function leave(next = basePath): void {
  forgetKey();
  location.replace(next);
}

function sinceOf({ how, since }: Me, t: ReturnType<typeof useGuardTexts>): string {
  const way = how === 'password' || how === 'proxy' ? how : 'oidc';
  return t('person.since', { time: formatTimestamp(Date.parse(since)), way: t(`person.${way}`) });
}
