import { useQuery } from '@tanstack/react-query';
import type { Me } from '@vivarium/contract';
import { LogOut } from 'lucide-react';
import { useEffect, useState } from 'react';
import { meQuery, signOutMutation } from '../shared/api/sign-in.ts';
import { useSubmit } from '../shared/api/use-submit.ts';
import { storageOwner } from '../shared/browser-storage.ts';
import { useGuardTexts } from '../shared/guard/en.ts';
import { basePath } from '../shared/http/address.ts';
import { isSignedOut } from '../shared/http/fault.ts';
import { forgetKey } from '../shared/http/key.ts';
import { formatTimestamp } from '../shared/i18n/format.ts';
import { displayPath } from '../shared/path.ts';
import { Button } from '../shared/ui/controls/button.tsx';
import { FaultNote } from '../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../shared/ui/overlays/dialog.tsx';
import { collectUnsaved, leavePage, unsavedPaths } from './user-change.ts';

const LISTED_PATHS_MAX = 3;

/** Shows who is signed in, and ends the session of this browser. */
export function SignOut() {
  const t = useGuardTexts();
  const [isOpen, setOpen] = useState(false);
  const { data: me } = useQuery(meQuery);
  return (
    <>
      <Button onClick={() => setOpen(true)}>
        <LogOut size={15} />
        <span className="cut">{me?.name == null ? t('signOut') : `${me.name}: ${t('signOut')}`}</span>
      </Button>
      {isOpen ? <SignOutDialog onClose={() => setOpen(false)} /> : null}
    </>
  );
}

function SignOutDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useGuardTexts();
  // The user may have signed in again in another tab.
  const { data: me } = useQuery({ ...meQuery, refetchOnMount: 'always' });
  const { submit, fault } = useSubmit(signOutMutation);
  const [unsaved, setUnsaved] = useState<readonly string[]>(unsavedPaths);
  useEffect(() => collectUnsaved((paths) => setUnsaved((known) => [...new Set([...known, ...paths])])), []);
  const listed = unsaved.slice(0, LISTED_PATHS_MAX).map(displayPath).join(', ');
  const signOut = () =>
    submit(undefined, {
      onSuccess: ({ next }) => leave(next),
      onError: (refusal) => isSignedOut(refusal) && leave(),
    });
  return (
    <Dialog title={me?.name ?? t('signOut.title')} onClose={onClose}>
      <p className={dialogCss.note}>{me?.name == null ? t('signOut.note') : sinceOf(me, t)}</p>
      {unsaved.length === 0 ? null : (
        <p role="alert" className={`caution ${dialogCss.paths}`}>
          {t('signOut.unsaved', {
            n: unsaved.length,
            paths: unsaved.length > LISTED_PATHS_MAX ? `${listed}, …` : listed,
          })}
        </p>
      )}
      {fault === null || isSignedOut(fault) ? null : <FaultNote fault={fault} />}
      <DialogActions onCancel={onClose}>
        <Button variant={unsaved.length === 0 ? 'primary' : 'danger'} onClick={() => void signOut()}>
          {t(unsaved.length === 0 ? 'signOut' : 'signOut.discard')}
        </Button>
      </DialogActions>
    </Dialog>
  );
}

function leave(next = basePath): void {
  forgetKey();
  storageOwner.recordSignOut();
  leavePage(next);
}

function sinceOf({ how, since }: Me, t: ReturnType<typeof useGuardTexts>): string {
  const way = how === 'password' || how === 'proxy' ? how : 'oidc';
  return t('person.since', { time: formatTimestamp(Date.parse(since)), way: t(`person.${way}`) });
}
