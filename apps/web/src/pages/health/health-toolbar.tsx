import type { Fault } from '@vivarium/contract';
import { ChevronDown } from 'lucide-react';
import { checkNowMutation, reportMutation } from '../../shared/api/health.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useReportItems } from '../../shared/health/report-menu.tsx';
import { useFaultText } from '../../shared/i18n/language.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Menu } from '../../shared/ui/overlays/menu.tsx';
import { showToast } from '../../shared/ui/overlays/toast.ts';
import { useHealthTexts } from './en.ts';
import { useHealthSearch } from './use-health-search.ts';

/** The button that runs the checks at once, and a menu that explains log lines and downloads the report. */
export function HealthToolbar() {
  const t = useHealthTexts();
  const faultText = useFaultText();
  const disabledReason = useRightDisabledReason('operate');
  const check = useSubmit(checkNowMutation);
  const onError = (fault: Fault) => showToast(`${fault.code}: ${faultText(fault).meaning}`);
  const [, go] = useHealthSearch();
  const reports = useReportItems({ name: 'health', mutation: reportMutation });
  const items = [
    { id: 'explain', text: t('explain.open'), run: () => go({ dialog: 'explain' }) },
    ...reports.map((item) => ({ ...item, group: 'report' })),
  ];
  return (
    <>
      <Button
        disabledReason={disabledReason}
        aria-busy={check.isPending}
        onClick={() => void check.submit(undefined, { onSuccess: () => showToast(t('checked')), onError })}
      >
        {t(check.isPending ? 'checking' : 'check')}
      </Button>
      <Menu
        label={t('more')}
        face={
          <>
            {t('more')}
            <ChevronDown size={14} />
          </>
        }
        items={items}
      />
    </>
  );
}
