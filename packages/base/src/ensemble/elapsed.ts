import type { Translate } from './messages.ts';

/** Duration with a precision that suits its length: `412 ms`, `12.3 s`, `7 min 2 s`, `33 min`, `1 h 3 min`. */
export function formatElapsed(ms: number, t: Translate): string {
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  if (ms < 59_950) return t('took.s', { s: (ms / 1_000).toFixed(1) });
  const s = Math.round(ms / 1_000);
  if (s < 600) return t('took.min', { min: Math.floor(s / 60), s: s % 60 });
  const min = Math.round(s / 60);
  if (min < 60) return t('took.wholeMin', { min });
  return t('took.h', { h: Math.floor(min / 60), min: min % 60 });
}
