import type { SeriesPage } from '@vivarium/contract';
import type { ChartName } from './chart-kinds.ts';
import type { ChartTranslate } from './en.ts';
import { latencyMetricOf } from './trend.ts';

/** Returns the title of a chart, and a note if the title alone could be misread. */
export function chartTitle(
  name: ChartName,
  page: SeriesPage | undefined,
  t: ChartTranslate,
): { readonly title: string; readonly note?: string } {
  const title = t(`chart.${name}`);
  if (name === 'packetsReceivedPerSecond' || name === 'answerMs') return { title, note: t(`note.${name}`) };
  if (name === 'connections' || name === 'sessions') return { title, note: t('note.withOwn') };
  if (name === 'latencyMs' && latencyMetricOf(page) !== name) return { title, note: t('note.cumulative') };
  return { title };
}
