import { pageUser } from '../browser-storage.ts';
import type { Translate } from './language.ts';

const ALIAS = /^page-\d+$/;

/** Whether an author is the one user of a dashboard without accounts, whose browser sessions have aliases. */
export function isLocalUser(who: string): boolean {
  return !pageUser && ALIAS.test(who);
}

/** Names the author of a change. */
export function authorName(who: string, t: Translate): string {
  if (isLocalUser(who)) return t('author.you');
  return ALIAS.test(who) ? t('author.unnamed', { id: who }) : who;
}
