import { en } from '../src/shared/i18n/en.ts';
import type { Translate } from '../src/shared/i18n/language.ts';
import { translate } from '../src/shared/i18n/message.ts';

/** Translates a message key into English, for tests that render no page. */
export const english: Translate = translate(en);
