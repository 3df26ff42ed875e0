import type { Catalogue, Fill } from '../message.ts';

/** Texts of the time units. A translation catalogue must include them to be used with `spanText`. */
export const SPAN_EN = {
  'span.s': ({ n }) => `${n} s`,
  'span.min': ({ n }) => `${n} min`,
  'span.h': ({ n }) => `${n} h`,
  'span.d': ({ n }) => `${n} d`,
} satisfies Catalogue;

/** Formats a duration in its two largest units: `34 s`, `4 min 10 s`, `2 h 5 min`. */
export function spanText(ms: number, t: (key: keyof typeof SPAN_EN, fill: Fill) => string): string {
  const s = Math.max(0, Math.floor(ms / 1_000));
  const parts: string[] = [];
  const rest = [
    ['span.d', Math.floor(s / 86_400)],
    ['span.h', Math.floor(s / 3_600) % 24],
    ['span.min', Math.floor(s / 60) % 60],
    ['span.s', s % 60],
  ] as const;
  const first = rest.findIndex(([, n]) => n > 0);
  if (first < 0) return t('span.s', { n: 0 });
  for (const [key, n] of rest.slice(first, first + 2)) if (n > 0) parts.push(t(key, { n }));
  return parts.join(' ');
}
