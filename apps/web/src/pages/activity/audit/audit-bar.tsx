import type { AuditCheck } from '@vivarium/contract';
import css from '../../../shared/activity/feed/activity.module.css';
import { useChangesTexts } from '../../../shared/activity/feed/audit/en.ts';
import { checkAuditMutation } from '../../../shared/api/audit.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { pageUser } from '../../../shared/browser-storage.ts';
import { useFaultText } from '../../../shared/i18n/language.ts';
import { Button, SegmentedControl } from '../../../shared/ui/controls/button.tsx';
import { Field } from '../../../shared/ui/controls/field.tsx';
import { Dialog, DialogActions, dialogCss } from '../../../shared/ui/overlays/dialog.tsx';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import { type ActivitySearch, AUDIT_KINDS } from '../../../shared/url/activity-search.ts';
import type { FeedAddress } from '../feed-address.ts';

/** A dashboard without accounts has one user. */
const TEXT_FILTERS = pageUser ? (['who', 'op'] as const) : (['op'] as const);

/** The filters that only the audit log has, and the check of its integrity. */
export function AuditBar({
  search,
  onGo,
}: {
  readonly search: ActivitySearch;
  readonly onGo: FeedAddress['go'];
}) {
  const t = useChangesTexts();
  const faultText = useFaultText();
  const check = useSubmit(checkAuditMutation);
  const verify = () =>
    check.submit(undefined, { onError: (fault) => showToast(`${fault.code}: ${faultText(fault).meaning}`) });
  return (
    <div className={`row ${css.bar}`}>
      <SegmentedControl
        label={t('kind')}
        value={AUDIT_KINDS.find((each) => each === search.kind) ?? 'audit'}
        onChoose={(kind) => onGo({ kind }, true)}
        options={(['audit', ...AUDIT_KINDS] as const).map((value) => ({ value, text: t(`kind.${value}`) }))}
      />
      {TEXT_FILTERS.map((name) => {
        // Apply the value only on blur or Enter, because a half-typed name would match nothing.
        const apply = ({ value }: HTMLInputElement): void => {
          if (value.trim() !== (search[name] ?? '')) onGo({ [name]: value.trim() || undefined }, true);
        };
        return (
          <Field
            key={`${name} ${search[name]}`}
            label={t(name === 'who' ? 'actor' : 'op')}
            className={css.filter}
            defaultValue={search[name] ?? ''}
            onBlur={({ currentTarget }) => apply(currentTarget)}
            onKeyDown={({ key, nativeEvent, currentTarget }) => {
              if (key === 'Enter' && !nativeEvent.isComposing) apply(currentTarget);
            }}
          />
        );
      })}
      <Button disabled={check.isPending} onClick={() => void verify()}>
        {t(check.isPending ? 'checking' : 'check')}
      </Button>
      {check.data === undefined ? null : <CheckDialog check={check.data} onClose={check.reset} />}
    </div>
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
