import { afterEach, describe, expect, it, vi } from 'vitest';
import { en } from '../../../src/shared/i18n/en.ts';
import { currentTranslate, switchLanguage, type UiLanguage } from '../../../src/shared/i18n/language.ts';
import { zh } from '../../../src/shared/i18n/zh.ts';

const LANGUAGES: UiLanguage[] = ['en', 'zh'];
const ORDERS = LANGUAGES.flatMap((first) =>
  LANGUAGES.flatMap((second) => LANGUAGES.map((last) => [first, second, last] as const)),
);
const KEY = 'fault.withoutUnlock';

describe('switching the language while texts load', () => {
  afterEach(async () => {
    await switchLanguage('en', false);
    vi.unstubAllGlobals();
  });

  it.each(ORDERS)('ends with the last choice of %s, %s and %s', async (first, second, last) => {
    vi.stubGlobal('document', { documentElement: {} });

    await Promise.all([first, second, last].map((language) => switchLanguage(language, false)));

    expect(currentTranslate()(KEY)).toBe({ en, zh }[last][KEY]);
    expect(document.documentElement.lang).toMatch(last);
  });
});
