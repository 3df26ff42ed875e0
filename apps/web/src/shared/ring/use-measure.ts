import { useMemo } from 'react';
import { useLanguage } from '../i18n/language.ts';
import { usePen } from '../ui/use-pen.ts';
import type { LineKind, Measure } from './ring-labels.ts';

const FONT: Record<LineKind, string> = {
  name: '600 15px "Spline Sans Mono Variable", monospace',
  role: '600 13px "Instrument Sans Variable", sans-serif',
};
const CHINESE = '"PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", "WenQuanYi Micro Hei", sans-serif';

/** Returns a function that measures text in the fonts of the ensemble's ring diagram. */
export function useMeasure(): Measure {
  const language = useLanguage();
  const measure = usePen();
  return useMemo(() => {
    const chinese = `600 13px "Instrument Sans Variable", ${CHINESE}`;
    return (text, kind) => measure(text, language === 'zh' && kind !== 'name' ? chinese : FONT[kind]);
  }, [language, measure]);
}
