import type { UseMutationOptions } from '@tanstack/react-query';
import { Download } from 'lucide-react';
import { useSubmit } from '../api/use-submit.ts';
import { currentEnsemble } from '../http/address.ts';
import { type UiLanguage, useFaultText, useLanguage } from '../i18n/language.ts';
import { saveText } from '../ui/output/save-file.ts';
import { Menu, type MenuItem } from '../ui/overlays/menu.tsx';
import { showToast } from '../ui/overlays/toast.ts';
import { useFindingTexts } from './en.ts';

const FORMATS = [
  { format: 'markdown', ending: 'md', type: 'text/markdown' },
  { format: 'json', ending: 'json', type: 'application/json' },
] as const;

interface ReportMenuProps {
  /** The beginning of the file's name. */
  readonly name: string;
  readonly mutation: UseMutationOptions<string, Error, { format: 'json' | 'markdown'; language: UiLanguage }>;
}

/** Returns the menu items that download a report of findings as Markdown or JSON. */
export function useReportItems({ name, mutation }: ReportMenuProps): MenuItem[] {
  const t = useFindingTexts();
  const language = useLanguage();
  const faultText = useFaultText();
  const { submit } = useSubmit(mutation);
  return FORMATS.map(({ format, ending, type }) => ({
    id: format,
    text: t(`report.${format}`),
    run: () =>
      void submit(
        { format, language },
        {
          onSuccess: (text) => saveText(`${name}-${currentEnsemble}.${ending}`, text, type),
          onError: (fault) => showToast(`${fault.code}: ${faultText(fault).meaning}`),
        },
      ),
  }));
}

export function ReportMenu({ name, mutation }: ReportMenuProps) {
  const t = useFindingTexts();
  const items = useReportItems({ name, mutation });
  return (
    <Menu
      id={`${name}-report`}
      label={t('report')}
      items={items}
      face={
        <>
          <Download size={14} />
          <span className="unseen-on-phone">{t('report')}</span>
        </>
      }
    />
  );
}
