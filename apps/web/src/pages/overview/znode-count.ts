import type { OutlinePart } from '@vivarium/contract';
import { formatTime } from '../../shared/i18n/format.ts';
import type { OverviewTranslate } from './en.ts';

export type ZnodeCount = Pick<OutlinePart, 'znodes' | 'isCountEstimated' | 'countedAtMs'>;

/** Formats the size of a subtree, and says if it is an estimate or an old count. Returns null if it is unknown. */
export function znodeCountText(
  { znodes, isCountEstimated, countedAtMs }: ZnodeCount,
  t: OverviewTranslate,
): string | null {
  if (znodes === null) return null;
  const size = t('size', { n: znodes });
  if (countedAtMs !== undefined) return t('size.old', { size, time: formatTime(countedAtMs) });
  return isCountEstimated ? t('size.about', { size }) : size;
}

export function isInexact({ isCountEstimated, countedAtMs }: ZnodeCount): boolean {
  return isCountEstimated === true || countedAtMs !== undefined;
}
