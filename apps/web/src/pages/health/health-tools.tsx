import type { Fault } from '@vivarium/contract';
import { Download, RefreshCw } from 'lucide-react';
import { checkNowMutation, reportMutation } from '../../shared/api/health.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useFaultText, useLanguage } from '../../shared/i18n/language.ts';
import { useRightBlock } from '../../shared/stores/write-block.ts';
import { Button } from '../../shared/ui/button.tsx';
import { Menu } from '../../shared/ui/menu.tsx';
import { saveText } from '../../shared/ui/save-file.ts';
import { say } from '../../shared/ui/toast.ts';
import { here } from '../../shared/wire/address.ts';
import { useHealthTexts } from './en.ts';

const FORMATS = [
  { format: 'markdown', ending: 'md', type: 'text/markdown' },
  { format: 'json', ending: 'json', type: 'application/json' },
] as const;

/** Buttons that run the checks at once and download the report. */
export function HealthTools() {
  const ht = useHealthTexts();
  const language = useLanguage();
  const faultText = useFaultText();
  const block = useRightBlock('operate');
  const check = useSubmit(checkNowMutation);
  const report = useSubmit(reportMutation);
  const onError = (fault: Fault) => say(`${fault.code}: ${faultText(fault).meaning}`);
  const items = FORMATS.map(({ format, ending, type }) => ({
    id: format,
    text: ht(`report.${format}`),
    run: () =>
      void report.submit(
        { format, language },
        { onSuccess: (text) => saveText(`health-${here}.${ending}`, text, type), onError },
      ),
  }));
  return (
    <>
      <Button
        block={block}
        aria-busy={check.isPending}
        onClick={() => void check.submit(undefined, { onSuccess: () => say(ht('checked')), onError })}
      >
        <RefreshCw size={14} strokeWidth={1.75} aria-hidden="true" />
        <span className="unseen-on-phone">{ht(check.isPending ? 'checking' : 'check')}</span>
      </Button>
      <Menu
        id="health-report"
        label={ht('report')}
        items={items}
        face={
          <>
            <Download size={14} strokeWidth={1.75} aria-hidden="true" />
            <span className="unseen-on-phone">{ht('report')}</span>
          </>
        }
      />
    </>
  );
}
