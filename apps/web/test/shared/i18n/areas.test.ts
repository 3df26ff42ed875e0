import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Catalogue } from '../../../src/shared/i18n/message.ts';

const SRC = new URL('../../../src/', import.meta.url);
/** Files with the English UI texts. Each has its Chinese translation in the same folder. */
const CATALOGUES = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((file) =>
  /(^|[/-])en\.ts$/.test(file),
);

/** Returns the names of the placeholders that a message uses in its singular and plural forms. */
function asked(message: Catalogue[string] | undefined): string[] {
  const names = new Set<string>();
  for (const n of ['1', '2']) {
    const fill = new Proxy({}, { get: (_target, name) => names.add(String(name)) && n });
    if (typeof message === 'function') message(fill);
  }
  return [...names].sort();
}

describe('translations of the pages', () => {
  it('are found', () => {
    expect(CATALOGUES.length).toBeGreaterThan(15);
  });

  it.each(CATALOGUES)('%s has the same keys and values in Chinese', async (file) => {
    const { en } = (await import(new URL(file, SRC).pathname)) as { en: Catalogue };
    const chinese = new URL(file.replace(/en\.ts$/, 'zh.ts'), SRC).pathname;
    const { zh } = (await import(chinese)) as { zh: Catalogue };
    expect(Object.keys(zh).sort()).toEqual(Object.keys(en).sort());
    const differ = Object.keys(en).filter((key) => asked(en[key]).join() !== asked(zh[key]).join());
    expect(differ).toEqual([]);
  });
});
