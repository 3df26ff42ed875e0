import type { NoticeFacts } from '@vivarium/contract';
import { type ActionTranslate, en } from './en.ts';

type Action = Extract<NoticeFacts, { what: 'written' | 'controlled' }>;

const isKey = (key: string): key is keyof typeof en => Object.hasOwn(en, key);

/**
 * Describes an action taken in Vivarium, with `\0` in the place of its target if the sentence names one. Only a record
 * of a newer Vivarium can have an operation without a sentence.
 */
export function actionSentence(action: Action, t: ActionTranslate, isJob = false): string {
  const { op } = action;
  if (isJob && op === 'delete') return t('deleteTree');
  const variant = action.what === 'controlled' ? action.about : action.effect;
  return t([`${op}:${variant}`, op].find(isKey) ?? 'unknown', { op });
}
