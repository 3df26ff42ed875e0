import type { UiLanguage } from '../i18n/language.ts';

/** Uses British English, so that the day comes before the month: `18 December`. */
const LOCALE = { en: 'en-GB', zh: 'zh-CN' } as const;

/** Day with its weekday, in the browser's time zone: `Friday 18 December`. */
export function formatDay(ms: number, language: UiLanguage): string {
  const format = new Intl.DateTimeFormat(LOCALE[language], {
    weekday: 'long',
    day: 'numeric',
    month: 'long',
  });
  return format.format(ms).replace(',', '');
}

/** Day without its weekday: `4 December`. */
export function formatDate(ms: number, language: UiLanguage): string {
  return new Intl.DateTimeFormat(LOCALE[language], { day: 'numeric', month: 'long' }).format(ms);
}
