import { FAULT_TEXTS, IMPORT_FAILURES, LIMIT_TEXTS, type Limit } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { en } from '../../../src/shared/i18n/en.ts';
import type { Catalogue } from '../../../src/shared/i18n/message.ts';
import { zh } from '../../../src/shared/i18n/zh.ts';
import { zhFaults, zhFaultText, zhLimits } from '../../../src/shared/i18n/zh-faults.ts';
import { en as transfer } from '../../../src/shared/transfer/en.ts';

/** Returns the names of the placeholders that a message uses. */
function asked(message: Catalogue[string]): string[] {
  if (typeof message === 'string') return [];
  const names = new Set<string>();
  message(
    new Proxy(
      {},
      {
        get: (_target, name) => {
          names.add(String(name));
          return '1';
        },
      },
    ),
  );
  return [...names].sort();
}

describe('English and Chinese translations', () => {
  it('have the same keys', () => {
    expect(Object.keys(zh).sort()).toEqual(Object.keys(en).sort());
    expect(Object.keys(zhFaults).sort()).toEqual(Object.keys(FAULT_TEXTS).sort());
  });

  it.each(Object.keys(LIMIT_TEXTS) as Limit[])('state the same numbers for the limit %s', (limit) => {
    const numbers = (text: string) => text.match(/\d(,?\d)*/g)?.sort();
    expect(numbers(zhLimits[limit].meaning)).toEqual(numbers(LIMIT_TEXTS[limit].meaning));
  });

  it('name the limit that a refusal is about', () => {
    const fault = {
      code: 'TOO_LARGE',
      details: { kind: 'FIELD_LENGTH', values: ['servers', '32768'] },
      meaning: '',
      next: '',
    };
    expect(zhFaultText(fault).meaning).toBe('“servers”最多 32,768 个字符。');
  });

  it('explain each reason why an import leaves out an entry', () => {
    expect(IMPORT_FAILURES.filter((code) => !Object.hasOwn(transfer, `finding.${code}`))).toEqual([]);
  });

  it.each(Object.keys(en) as (keyof typeof en)[])('use the same values in %s', (key) => {
    expect(asked(zh[key])).toEqual(asked(en[key]));
  });

  it('contain Chinese in every Chinese error text', () => {
    for (const text of Object.values(zhFaults)) expect(text.meaning + text.next).toMatch(/\p{Script=Han}/u);
  });
});
