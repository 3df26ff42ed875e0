import { useState } from 'react';
import { authenticateMutation } from '../../../shared/api/identity.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { changeEmitter } from '../../../shared/stores/changes.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Field } from '../../../shared/ui/controls/field.tsx';
import { Form } from '../../../shared/ui/controls/form.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { dialogCss as css, Dialog, DialogActions } from '../../../shared/ui/overlays/dialog.tsx';
import { showDoneToast } from '../../../shared/ui/overlays/toast.ts';
import { useNodeTexts } from '../en.ts';

export interface AuthDialogProps {
  /** Initial value of the user field: the first digest user in the node's ACL, or '' if the ACL has none. */
  readonly user: string;
  readonly onClose: () => void;
}

/** Dialog that adds credentials to the dashboard's ZooKeeper session and then reads the node again. */
export function AuthDialog({ user: named, onClose }: AuthDialogProps) {
  const t = useNodeTexts();
  const [scheme, setScheme] = useState('digest');
  const [user, setUser] = useState(named);
  const [secret, setSecret] = useState('');
  const { submit: authenticate, isPending, fault } = useSubmit(authenticateMutation);
  const isDigest = scheme === 'digest';
  const isReady = !isPending && scheme !== '' && secret !== '' && (!isDigest || user !== '');
  const submit = (): void => {
    if (!isReady) return;
    void authenticate(
      { scheme, auth: isDigest ? `${user}:${secret}` : secret },
      {
        onSuccess: ({ identities }) => {
          changeEmitter.emit({ kind: 'reread' });
          const who = identities?.map(({ scheme: by, id }) => `${by}:${id}`).join(', ') ?? scheme;
          showDoneToast(t('auth.done', { who }));
          onClose();
        },
      },
    );
  };
  const field = (label: string, value: string, set: (value: string) => void, type = 'text') => (
    <Field
      label={label}
      type={type}
      value={value}
      autoCapitalize="off"
      data-first-field={value === '' || undefined}
      onText={set}
    />
  );
  return (
    <Dialog title={t('auth.title')} onClose={onClose}>
      <Form className={css.form} onSubmit={submit}>
        <p className={css.note}>{t('auth.note')}</p>
        {isDigest ? (
          <div className={css.pair}>
            {field(t('auth.user'), user, setUser)}
            {field(t('auth.password'), secret, setSecret, 'password')}
          </div>
        ) : (
          field(t('auth.credentials'), secret, setSecret, 'password')
        )}
        {field(t('auth.scheme'), scheme, setScheme)}
        <FaultNote fault={fault} />
        <DialogActions onClose={onClose}>
          <Button type="submit" variant="primary" disabled={!isReady}>
            {t('auth.submit')}
          </Button>
        </DialogActions>
      </Form>
    </Dialog>
  );
}
