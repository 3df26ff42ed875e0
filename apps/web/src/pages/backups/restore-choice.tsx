import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import { backupMoment } from '@vivarium/contract';
import { useState } from 'react';
import { backedUpPathMutation } from '../../shared/api/backups.ts';
import { restoreWarningsQuery } from '../../shared/api/past.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { Copyable, useLocalText } from '../../shared/health/finding-parts.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { useWriteDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { Button, SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { Field } from '../../shared/ui/controls/field.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { Callout } from '../../shared/ui/layout/facts.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { BackupProblems, type BackupProps, DownloadButton } from './backup-details.tsx';
import css from './backups.module.css';
import { isInBucket, restoreCommand } from './commands.ts';
import { useBackupTexts } from './en.ts';

const WAYS = ['subtree', 'folder'] as const;
const TREE = { to: '/c/$conn/tree', params: { conn: currentEnsemble } } as const;

type WayProps = BackupProps & { readonly onClose: () => void };

/** Offers the two ways to restore a backup. The dialog itself writes nothing. */
export function RestoreChoice(props: WayProps) {
  const t = useBackupTexts();
  const [way, setWay] = useState<(typeof WAYS)[number]>('subtree');
  const Way = way === 'folder' ? IntoFolder : props.backup.isEncrypted ? FromEncrypted : IntoEnsemble;
  return (
    <Dialog title={t('restore.title', { time: formatTimestamp(props.backup.atMs) })} onClose={props.onClose}>
      <div>
        <SegmentedControl
          label={t('restore.way')}
          value={way}
          options={WAYS.map((value) => ({ value, text: t(`restore.${value}`) }))}
          onChoose={setWay}
        />
      </div>
      <BackupProblems backup={props.backup} />
      <Way {...props} />
    </Dialog>
  );
}

function IntoEnsemble({ backup, onClose }: WayProps) {
  const t = useBackupTexts();
  const navigate = useNavigate();
  const [typed, setTyped] = useState('');
  const path = typed.trim().replace(/(?<=.)\/$/, '');
  const isPath = path.startsWith('/');
  const disabledReason = useWriteDisabledReason('edit');
  const at = backupMoment(backup.id);
  const [missing, setMissing] = useState<string | null>(null);
  const { submit, isPending } = useSubmit(backedUpPathMutation);
  const onSuccess = (exists: boolean) =>
    exists ? navigate({ ...TREE, search: { at, path, restore: '1' } }) : setMissing(path);
  const review = () => void submit({ id: backup.id, path }, { onSuccess });
  return (
    <Form className={dialogCss.form} onSubmit={review}>
      <p>{t('subtree.effect')}</p>
      <Field
        label={t('subtree.path')}
        placeholder="/app/config"
        data-first-field
        value={typed}
        onText={setTyped}
      />
      {missing === path ? (
        <p className="caution" role="alert">
          {t('subtree.missing', { path: escapeInvisible(path) })}
        </p>
      ) : null}
      <p className={dialogCss.note}>
        {path === '' || isPath ? null : <>{t('subtree.slash')} </>}
        <Link {...TREE} search={{ at, only: 'differences' }}>
          {t('subtree.choose')}
        </Link>
      </p>
      {disabledReason === null ? null : <Callout tone="caution" title={disabledReason} />}
      <DialogActions onCancel={onClose}>
        <Button type="submit" aria-disabled={isPending} variant="primary" disabled={!isPath}>
          {t('subtree.review')}
        </Button>
      </DialogActions>
    </Form>
  );
}

function FromEncrypted({ backup, view, onClose }: WayProps) {
  const t = useBackupTexts();
  return (
    <>
      <p>{t('subtree.encrypted')}</p>
      <Copyable text={restoreCommand(view.store, backup.id, true, '--subtree PATH --connect HOST:PORT')} />
      <div className={dialogCss.actions}>
        <DownloadButton backup={backup} view={view} />
        <Button onClick={onClose}>{t('close')}</Button>
      </div>
    </>
  );
}

function IntoFolder({ backup, view, onClose }: WayProps) {
  const t = useBackupTexts();
  const local = useLocalText();
  const { isEncrypted = false } = backup;
  const { data, error } = useQuery({
    ...restoreWarningsQuery(backupMoment(backup.id), '/'),
    enabled: !isEncrypted,
  });
  const needsDownload = isInBucket(view.store);
  return (
    <>
      <p>{t('folder.effect')}</p>
      <ol className={css.steps}>
        <li>
          {t(needsDownload ? 'folder.download' : 'folder.run')}
          <Copyable text={restoreCommand(view.store, backup.id, isEncrypted)} />
        </li>
        <li>{t('folder.follow')}</li>
      </ol>
      <Callout tone="caution" title={t('folder.loss', { time: formatTimestamp(backup.atMs) })}>
        {t('folder.sessions')}
      </Callout>
      {isEncrypted ? null : error !== null ? (
        <ErrorNote error={error} />
      ) : data === undefined ? (
        <p role="status" className={dialogCss.note}>
          {t('folder.checking')}
        </p>
      ) : (
        data.warnings.map(({ kind, root, title, text }) => (
          <Callout key={kind + root} tone="caution" title={local(title)}>
            {local(text)}
          </Callout>
        ))
      )}
      <div className={dialogCss.actions}>
        {needsDownload ? <DownloadButton backup={backup} view={view} /> : null}
        <Button onClick={onClose}>{t('close')}</Button>
      </div>
    </>
  );
}
