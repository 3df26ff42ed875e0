import { type Reason, textOf } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { RELEASED_TEXTS } from '../../../../../packages/timeline/test/reason/released-texts.ts';
import { zhReasons } from '../../../src/shared/i18n/zh-timeline.ts';

const reasons = Object.entries(RELEASED_TEXTS).flatMap(([code, texts]) =>
  texts.map(([facts]) => ({ code, ...facts }) as Reason),
);
/** Returns the details in a `Reason` that its translation must contain: numbers, addresses, paths and zxids. */
const factsIn = (reason: Reason): string[] =>
  Object.entries(reason).flatMap(([name, value]) =>
    ['code', 'why', 'action', 'expected', 'error', 'errno', 'fault'].includes(name) || value === null
      ? []
      : [value].flat().map(String),
  );

describe('Chinese texts of causes', () => {
  it.each(reasons)('explain $code in Chinese, with all its details', (reason) => {
    const text = textOf(zhReasons, reason);
    if (reason.code !== 'quoted') expect(text).toMatch(/\p{Script=Han}/u);
    for (const fact of factsIn(reason)) expect(text).toContain(fact);
    expect(text).not.toMatch(/undefined|\[object/);
  });

  it('quote messages of other programs', () => {
    expect(textOf(zhReasons, { code: 'quoted', text: 'read ECONNRESET' })).toBe('“read ECONNRESET”');
    expect(
      textOf(zhReasons, { code: 'leaderLinkClosed', why: { code: 'quoted', text: 'read ECONNRESET' } }),
    ).toBe('与 leader 的连接已断开：“read ECONNRESET”');
  });
});
