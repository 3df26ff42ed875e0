import type { Fault } from '@vivarium/contract';
import { RefreshCw } from 'lucide-react';
import { checkNowMutation, reportMutation } from '../../shared/api/health.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { ReportMenu } from '../../shared/health/report-menu.tsx';
import { useFaultText } from '../../shared/i18n/language.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { Button } from '../../shared/ui/button.tsx';
import { showToast } from '../../shared/ui/toast.ts';
import { useHealthTexts } from './en.ts';

/** Buttons that run the checks at once and download the report. */
export function HealthToolbar() {
  const t = useHealthTexts();
  const faultText = useFaultText();
  const disabledReason = useRightDisabledReason('operate');
  const check = useSubmit(checkNowMutation);
  const onError = (fault: Fault) => showToast(`${fault.code}: ${faultText(fault).meaning}`);
  return (
    <>
      <Button
        disabledReason={disabledReason}
        aria-busy={check.isPending}
        onClick={() => void check.submit(undefined, { onSuccess: () => showToast(t('checked')), onError })}
      >
        <RefreshCw size={14} />
        <span className="unseen-on-phone">{t(check.isPending ? 'checking' : 'check')}</span>
      </Button>
      <ReportMenu name="health" mutation={reportMutation} />
    </>
  );
}
