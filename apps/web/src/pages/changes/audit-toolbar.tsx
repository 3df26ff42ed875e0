import { useNavigate } from '@tanstack/react-router';
import type { AuditCheck, AuditQuery, Fault } from '@vivarium/contract';
import { Ellipsis } from 'lucide-react';
import { checkAuditMutation, exportAuditMutation } from '../../shared/api/audit.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useFaultText } from '../../shared/i18n/language.ts';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/dialog.tsx';
import { Menu } from '../../shared/ui/menu.tsx';
import { saveText } from '../../shared/ui/save-file.ts';
import { showToast } from '../../shared/ui/toast.ts';
import { useChangesTexts } from './en.ts';

/** Menu that opens the timeline, exports the filtered audit records and verifies the audit log. */
export function AuditToolbar({ query }: { readonly query: AuditQuery }) {
  const t = useChangesTexts();
  const navigate = useNavigate();
  const faultText = useFaultText();
  const check = useSubmit(checkAuditMutation);
  const exporting = useSubmit(exportAuditMutation);
  const isBusy = check.isPending || exporting.isPending;
  const onError = (fault: Fault) => showToast(`${fault.code}: ${faultText(fault).meaning}`);
  const save = () =>
    exporting.submit(query, {
      onSuccess: ({ text, n, more }) => {
        saveText('vivarium-audit.jsonl', text, 'application/x-ndjson');
        showToast(t(more ? 'exportedSome' : 'exported', { n }));
      },
      onError,
    });
  return (
    <>
      <Menu
        label={t('tools')}
        face={<Ellipsis size={14} />}
        items={[
          {
            id: 'timeline',
            text: t('timeline'),
            run: () => void navigate({ to: '/c/$conn/activity', params: { conn: currentEnsemble } }),
          },
          {
            id: 'export',
            text: t(exporting.isPending ? 'exporting' : 'export'),
            disabled: isBusy,
            run: () => void save(),
          },
          {
            id: 'check',
            text: t(check.isPending ? 'checking' : 'check'),
            disabled: isBusy,
            run: () => void check.submit(undefined, { onError }),
          },
        ]}
      />
      {check.data === undefined ? null : <CheckDialog check={check.data} onClose={check.reset} />}
    </>
  );
}

function CheckDialog({ check, onClose }: { readonly check: AuditCheck; readonly onClose: () => void }) {
  const t = useChangesTexts();
  const { lines, torn, firstBrokenLine, brokenIn, isEndMissing, lastHash } = check;
  const isBroken = firstBrokenLine !== null;
  return (
    <Dialog title={t('check')} danger={isBroken} onClose={onClose}>
      <p data-testid="chain" data-broken={isBroken}>
        {isEndMissing
          ? t('endMissing', { lines })
          : isBroken
            ? t('broken', { line: brokenIn?.line ?? firstBrokenLine, file: brokenIn?.file ?? 'audit.jsonl' })
            : t('checked', { lines })}
      </p>
      {torn === 0 || isBroken ? null : <p className={dialogCss.note}>{t('torn', { n: torn })}</p>}
      <p className={`mono ${dialogCss.op}`}>{lastHash}</p>
      <DialogActions onClose={onClose} autoFocus />
    </Dialog>
  );
}
