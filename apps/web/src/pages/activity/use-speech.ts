import { useActionTexts } from '../../shared/actions/en.ts';
import { useAlertTexts } from '../../shared/alerts/en.ts';
import { useApplicationTexts } from '../../shared/applications/en.ts';
import { useExplain, useLanguage, useTranslate } from '../../shared/i18n/language.ts';
import { useActivityTexts } from './en.ts';
import type { Speech } from './entry-line.ts';

export function useSpeech(): Speech {
  return {
    at: useActivityTexts(),
    t: useTranslate(),
    roles: useApplicationTexts(),
    actions: useActionTexts(),
    alerts: useAlertTexts(),
    explain: useExplain(),
    language: useLanguage(),
  };
}
