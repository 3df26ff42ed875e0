import type { AuditCheck, AuditQuery, Fault } from '@vivarium/contract';
import { Download, ShieldCheck } from 'lucide-react';
import { checkAuditMutation, exportAuditMutation } from '../../shared/api/audit.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useFaultText } from '../../shared/i18n/language.ts';
import { Button } from '../../shared/ui/button.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/dialog.tsx';
import { saveText } from '../../shared/ui/save-file.ts';
import { say } from '../../shared/ui/toast.ts';
import { useChangesTexts } from './en.ts';

/** Buttons that verify the audit log and export the filtered records. */
export function AuditTools({ query }: { readonly query: AuditQuery }) {
  const at = useChangesTexts();
  const faultText = useFaultText();
  const check = useSubmit(checkAuditMutation);
  const exporting = useSubmit(exportAuditMutation);
  const isBusy = check.isPending || exporting.isPending;
  const onError = (fault: Fault) => say(`${fault.code}: ${faultText(fault).meaning}`);
  const save = () =>
    exporting.submit(query, {
      onSuccess: ({ text, n, more }) => {
        saveText('vivarium-audit.jsonl', text, 'application/x-ndjson');
        say(at(more ? 'exportedSome' : 'exported', { n }));
      },
      onError,
    });
  return (
    <>
      <Button disabled={isBusy} onClick={() => void check.submit(undefined, { onError })}>
        <ShieldCheck size={14} />
        <span className="unseen-on-phone">{at(check.isPending ? 'checking' : 'check')}</span>
      </Button>
      <Button disabled={isBusy} onClick={() => void save()}>
        <Download size={14} />
        <span className="unseen-on-phone">{at(exporting.isPending ? 'exporting' : 'export')}</span>
      </Button>
      {check.data === undefined ? null : <CheckDialog check={check.data} onClose={check.reset} />}
    </>
  );
}

function CheckDialog({ check, onClose }: { readonly check: AuditCheck; readonly onClose: () => void }) {
  const at = useChangesTexts();
  const { lines, torn, firstBrokenLine, brokenIn, isEndMissing, lastHash } = check;
  const isBroken = firstBrokenLine !== null;
  return (
    <Dialog title={at('check')} danger={isBroken} onClose={onClose}>
      <p data-testid="chain" data-broken={isBroken}>
        {isEndMissing
          ? at('endMissing', { lines })
          : isBroken
            ? at('broken', { line: brokenIn?.line ?? firstBrokenLine, file: brokenIn?.file ?? 'audit.jsonl' })
            : at('checked', { lines })}
      </p>
      {torn === 0 || isBroken ? null : <p className={dialogCss.note}>{at('torn', { n: torn })}</p>}
      <p className={`mono ${dialogCss.op}`}>{lastHash}</p>
      <DialogActions onClose={onClose} autoFocus />
    </Dialog>
  );
}
