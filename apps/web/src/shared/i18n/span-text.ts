import { type Message, SPAN_EN, spanText } from '@vivarium/base';

export { SPAN_EN, spanText };

export const SPAN_ZH: Record<keyof typeof SPAN_EN, Message> = {
  'span.s': ({ n }) => `${n} 秒`,
  'span.min': ({ n }) => `${n} 分钟`,
  'span.h': ({ n }) => `${n} 小时`,
  'span.d': ({ n }) => `${n} 天`,
};

/** Formats a duration that is stated as a limit, as in "within 2 s". It is rounded up to the last unit that is shown. */
export function spanLimitText(ms: number, t: Parameters<typeof spanText>[1]): string {
  const unitMs = ms > 86_400_000 ? 3_600_000 : ms > 3_600_000 ? 60_000 : 1_000;
  return spanText(Math.max(1, Math.ceil(ms / unitMs)) * unitMs, t);
}
