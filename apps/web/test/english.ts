import { en } from '../src/shared/i18n/en.ts';
import type { Translate } from '../src/shared/i18n/language.ts';

/** Translates a message key into English, for tests that render no page. */
export const english: Translate = (key, fill = {}) => {
  const message = en[key];
  return typeof message === 'function' ? (message as (fill: object) => string)(fill) : message;
};
