import { useActionTexts } from '../actions/en.ts';
import { useAlertTexts } from '../alerts/en.ts';
import { useRoleLabels } from '../applications/session-roles.ts';
import { useDemoTexts } from '../demo/en.ts';
import { useExplainReason, useLanguage, useTranslate } from '../i18n/language.ts';
import { useShortenNames } from '../stores/member-names.ts';
import { useActivityTexts } from './en.ts';
import type { EntryTexts } from './entry-line.ts';

export function useEntryTexts(): EntryTexts {
  return {
    at: useActivityTexts(),
    t: useTranslate(),
    roles: useRoleLabels(),
    actions: useActionTexts(),
    alerts: useAlertTexts(),
    demo: useDemoTexts(),
    explain: useExplainReason(),
    shorten: useShortenNames(),
    language: useLanguage(),
  };
}
