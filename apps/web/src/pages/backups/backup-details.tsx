import { Link } from '@tanstack/react-router';
import { type BackupsView, type BackupView, backupMoment } from '@vivarium/contract';
import { ChevronDown, Download } from 'lucide-react';
import { useState } from 'react';
import { backupFileMutation, deleteBackupMutation, pinBackupMutation } from '../../shared/api/backups.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useKindName } from '../../shared/applications/use-applications.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatCount, formatShortStamp, formatTimestamp } from '../../shared/i18n/format.ts';
import { useFaultText, useTranslate } from '../../shared/i18n/language.ts';
import { Button, buttonClass } from '../../shared/ui/controls/button.tsx';
import { IntentButton } from '../../shared/ui/controls/intent-button.tsx';
import { Callout, Fact, Facts } from '../../shared/ui/layout/facts.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { saveFrom } from '../../shared/ui/output/save-file.ts';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { Menu } from '../../shared/ui/overlays/menu.tsx';
import { showDoneToast, showToast } from '../../shared/ui/overlays/toast.ts';
import { changedBackup, isOnlyVerified } from './backup-state.ts';
import css from './backups.module.css';
import { archiveName } from './commands.ts';
import { useBackupTexts } from './en.ts';

/** Enough characters of a public key to tell it from others. */
const KEY_SHOWN = 20;

export interface BackupProps {
  readonly backup: BackupView;
  readonly view: BackupsView;
}

interface BackupActionsProps {
  readonly backup: BackupView;
  readonly onRestore: () => void;
}

/** The buttons that open, compare and restore a backup. */
export function BackupActions({ backup, onRestore }: BackupActionsProps) {
  const t = useBackupTexts();
  if (backup.state === 'damaged') return null;
  const at = backupMoment(backup.id);
  const tree = { to: '/c/$conn/tree', params: { conn: currentEnsemble }, className: buttonClass() } as const;
  return (
    <div className="row">
      {/* This server has no secret key, so it cannot show an encrypted tree. */}
      {backup.isEncrypted === true ? null : (
        <>
          <Link {...tree} search={{ at }}>
            {t('open')}
          </Link>
          <Link {...tree} search={{ at, only: 'differences' }}>
            {t('compare')}
          </Link>
        </>
      )}
      <Button onClick={onRestore}>{t('restore')}</Button>
    </div>
  );
}

/** The facts of one backup, its warnings, and the menu that pins, downloads and deletes it. */
export function BackupDetails({ backup, view }: BackupProps) {
  const t = useBackupTexts();
  const tCommon = useTranslate();
  const kindName = useKindName();
  const pin = useSubmit(pinBackupMutation);
  const download = useDownload(backup.id);
  const [isDeleting, setDeleting] = useState(false);
  const { id, isPinned, znodes, verifiedAtMs, checkedAtMs = 0, keptUntilMs, state, server } = backup;
  const names = backup.applications.map(kindName);
  const isLast = view.retention !== null && view.backups.find((each) => each.state === 'verified') === backup;
  const isBeforeChange =
    view.retention !== null && changedBackup(view) !== null && backup.treeChange === undefined;
  const forever = isPinned
    ? 'kept.pinned'
    : isBeforeChange
      ? 'kept.change'
      : isLast
        ? 'kept.last'
        : 'kept.forever';
  return (
    <div className={css.stack} data-testid="backup-details">
      <Facts>
        <Fact name={t('znodes')}>
          {znodes === null ? t('unknown') : <span className="mono">{formatCount(znodes)}</span>}
        </Fact>
        <Fact name={t('column.zxid')}>
          <span className="mono">{backup.isExact ? backup.zxid : t('fromZxid', { zxid: backup.zxid })}</span>
        </Fact>
        <Fact name={t('column.verified')}>
          {state === 'verified' && verifiedAtMs !== null
            ? t('loadedAt', { time: formatShortStamp(verifiedAtMs, backup.atMs) })
            : t(state === 'unavailable' ? 'unknown' : 'no')}
        </Fact>
        {verifiedAtMs === null || checkedAtMs <= verifiedAtMs ? null : (
          <Fact name={t('checksum')}>
            {t('checksum.at', { time: formatShortStamp(checkedAtMs, backup.atMs) })}
          </Fact>
        )}
        {server === undefined ? null : <Fact name={t('server')}>{server}</Fact>}
        <Reach backup={backup} />
        <Fact name={t('keptUntil')}>
          {keptUntilMs === null ? t(forever) : formatTimestamp(keptUntilMs, 'minutes')}
        </Fact>
      </Facts>
      <BackupProblems backup={backup} isChangeShown={changedBackup(view) === backup} />
      {backup.isEncrypted === true && state !== 'damaged' ? (
        <Callout title={t('encrypted.title')}>{t('encrypted.why')}</Callout>
      ) : null}
      {names.length === 0 || state === 'damaged' ? null : (
        <Callout tone="caution" title={t('holds', { names: names.join(tCommon('between.items')) })}>
          {t('holds.why')}
        </Callout>
      )}
      <p className="soft">{t(backup.isEncrypted ? 'download.encrypted' : 'download.hint')}</p>
      <Menu
        label={t('column.actions')}
        face={
          <>
            {t('column.actions')}
            <ChevronDown size={14} />
          </>
        }
        items={[
          {
            id: 'pin',
            text: t(isPinned ? 'unpin' : 'pin'),
            run: () => void pin.submit({ id, isPinned: !isPinned }),
          },
          {
            id: 'download',
            text: t('download'),
            disabledReason: view.mayDownload ? null : t('download.masked'),
            run: download,
          },
          {
            id: 'delete',
            text: t('delete'),
            isDangerous: true,
            disabledReason: isPinned ? t('delete.pinned') : null,
            run: () => setDeleting(true),
          },
        ]}
      />
      <FaultNote fault={pin.fault} />
      {isDeleting ? <DeleteDialog backup={backup} view={view} onClose={() => setDeleting(false)} /> : null}
    </div>
  );
}

/** The moments that a backup can restore, and the keys that this needs. */
function Reach({ backup: { state, transactions, recipients = [] } }: Pick<BackupProps, 'backup'>) {
  const t = useBackupTexts();
  if (state === 'damaged' || state === 'unavailable') return null;
  return (
    <>
      <Fact name={t('reach')}>
        {transactions === undefined
          ? t('reach.own')
          : t(transactions.hasGap ? 'reach.gap' : 'reach.until', {
              time: formatTimestamp(transactions.completeUntilMs),
            })}
      </Fact>
      {recipients.map((key) => (
        <Fact key={key} name={t('recipient')}>
          <span className="mono" title={key}>
            {key.slice(0, KEY_SHOWN)}…
          </span>
        </Fact>
      ))}
    </>
  );
}

/** Says why a backup is not verified, that its transactions are unusable, that its tree has changed, or that it is not of one moment. */
export function BackupProblems({
  backup: { problem, state, isExact, treeChange, transactions },
  isChangeShown = false,
}: Pick<BackupProps, 'backup'> & { readonly isChangeShown?: boolean }) {
  const t = useBackupTexts();
  return (
    <>
      <ProblemCallout tone={state === 'damaged' ? 'failure' : 'caution'} problem={problem} />
      <ProblemCallout tone="caution" problem={transactions?.problem} />
      {isChangeShown ? null : <ProblemCallout tone="caution" problem={treeChange?.problem} />}
      {isExact || state === 'damaged' ? null : (
        <Callout tone="caution" title={t('fuzzy')}>
          {t('fuzzy.why')}
        </Callout>
      )}
    </>
  );
}

interface ProblemCalloutProps {
  readonly tone: 'caution' | 'failure';
  readonly problem: BackupView['problem'] | undefined;
}

/** Shows the title and the text of a problem, if there is one. */
export function ProblemCallout({ tone, problem }: ProblemCalloutProps) {
  const t = useBackupTexts();
  const local = useLocalText();
  return (
    problem && (
      <Callout tone={tone} title={t('sentence', { text: local(problem.title) })}>
        {local(problem.text)}
      </Callout>
    )
  );
}

function useDownload(id: string): () => void {
  const faultText = useFaultText();
  const { submit } = useSubmit(backupFileMutation);
  return () =>
    void submit(id, {
      onSuccess: (address) => saveFrom(address, archiveName(id)),
      onError: (fault) => showToast(`${fault.code}: ${faultText(fault).meaning}`),
    });
}

export function DownloadButton({ backup: { id, isEncrypted }, view }: BackupProps) {
  const t = useBackupTexts();
  const download = useDownload(id);
  return (
    <Button
      title={t(isEncrypted ? 'download.encrypted' : 'download.hint')}
      disabledReason={view.mayDownload ? null : t('download.masked')}
      onClick={download}
    >
      <Download size={13} />
      {t('download')}
    </Button>
  );
}

function DeleteDialog({ backup, view, onClose }: BackupProps & { readonly onClose: () => void }) {
  const t = useBackupTexts();
  const { submit, isPending, fault } = useSubmit(deleteBackupMutation);
  const time = formatTimestamp(backup.atMs);
  const onSuccess = (): void => {
    showDoneToast(t('delete.done', { time }));
    onClose();
  };
  return (
    <Dialog title={t('delete.title', { time })} danger onClose={onClose}>
      <p className={`mono ${dialogCss.op}`}>{backup.id}</p>
      <p>{t('delete.effect')}</p>
      {isOnlyVerified(backup, view.backups) ? (
        <Callout tone="caution" title={t('delete.only')}>
          {t('delete.onlyWhy')}
        </Callout>
      ) : null}
      <FaultNote fault={fault} />
      <DialogActions onCancel={onClose}>
        <IntentButton disabled={isPending} onClick={() => void submit(backup.id, { onSuccess })}>
          {t('delete.submit')}
        </IntentButton>
      </DialogActions>
    </Dialog>
  );
}
