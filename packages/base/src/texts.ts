import type { LocalText } from '@vivarium/contract';
import { DAY_MS, englishReason, HOUR_MS, type Reason, textOf, zhReasons } from '@vivarium/timeline';

export type TextLanguage = keyof LocalText;
export type ByLanguage<T> = Readonly<Record<TextLanguage, T>>;

/** The texts of one finding. `text` names the cause in one line, without a full stop; `source` is a short phrase. */
export interface FindingText {
  readonly text: string;
  readonly evidence: string;
  readonly source: string;
  readonly consequence: string;
  readonly fix: string;
}

/** Returns a function that renders a text of these catalogues in every language: `localize((t) => t.title)`. */
export function createLocalizer<Texts>(
  catalogues: ByLanguage<Texts>,
): <T>(pick: (t: Texts, language: TextLanguage) => T) => ByLanguage<T> {
  return (pick) => ({ en: pick(catalogues.en, 'en'), zh: pick(catalogues.zh, 'zh') });
}

/** Returns a text that is the same in every language, such as "2.8 ms". */
export function plain(text: string): LocalText {
  return { en: text, zh: text };
}

export function reasonText(reason: Reason): LocalText {
  return { en: englishReason(reason), zh: textOf(zhReasons, reason) };
}

/** Created on first use, because loading the locale's data delays the start of every command. */
let wholeFormat: Intl.NumberFormat | undefined;

/** Formats a rounded number: "1,503". */
export function count(n: number): string {
  // Creating the first formatter takes as long as a frame.
  if (Number.isSafeInteger(n))
    return Math.abs(n) < 1_000 ? String(n) : String(n).replace(/\B(?=(?:\d{3})+$)/g, ',');
  wholeFormat ??= new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
  return wholeFormat.format(n);
}

/** Formats a number with its English noun: "1 client", "2 clients". */
export function plural(n: number, one: string, other = `${one}s`): string {
  return `${count(n)} ${Math.round(n) === 1 ? one : other}`;
}

/** Formats a size in powers of 1024: "512 B", "1.5 KiB", "879 KiB", "1.14 MiB". */
export function bytes(n: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, n)) / 10));
  const unit = ['B', 'KiB', 'MiB', 'GiB', 'TiB'][power];
  const size = n / 1_024 ** power;
  const decimals = [0, size < 100 ? 1 : 0][power] ?? 2;
  return `${Number(size.toFixed(decimals))} ${unit}`;
}

const UNITS = [
  { ms: DAY_MS, en: 'days', zh: '天' },
  { ms: HOUR_MS, en: 'h', zh: '小时' },
  { ms: 60_000, en: 'min', zh: '分钟' },
] as const;
const SECONDS = { ms: 1_000, en: 's', zh: '秒' } as const;

/** Formats a duration in the largest unit of which it has at least two: "90 s", "5 min". */
export function span(ms: number, language: TextLanguage): string {
  const unit = UNITS.find((each) => ms >= 2 * each.ms) ?? SECONDS;
  return `${count(ms / unit.ms)} ${unit[language]}`;
}
