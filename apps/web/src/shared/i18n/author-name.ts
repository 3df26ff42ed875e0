import type { Translate } from './language.ts';

/** Names the author of a change. Without a login there is only an alias, which stays visible because filters take it. */
export function authorName(who: string, t: Translate): string {
  return /^page-\d+$/.test(who) ? t('author.unnamed', { id: who }) : who;
}
