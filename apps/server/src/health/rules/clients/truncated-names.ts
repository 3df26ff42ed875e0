import { count, type TextLanguage } from '@vivarium/base';
import type { LocalText } from '@vivarium/contract';

const NAMED_MAX = 3;

/** Returns the first few different names, and how many more there are. */
export function truncatedNames(names: readonly (string | LocalText)[], language: TextLanguage): string {
  const all = [...new Set(names.map((name) => (typeof name === 'string' ? name : name[language])))];
  const more = all.length - NAMED_MAX;
  if (language === 'zh')
    return all.slice(0, NAMED_MAX).join('、') + (more > 0 ? ` 等 ${count(all.length)} 个` : '');
  return all.slice(0, NAMED_MAX).join(', ') + (more > 0 ? ` and ${count(more)} more` : '');
}
