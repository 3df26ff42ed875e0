import { useCallback } from 'react';
import { useTextMeasurer } from '../ui/layout/use-text-measurer.ts';
import type { Measure } from './ring-labels.ts';

const FONT = '600 13px "Instrument Sans Variable", sans-serif';

/** Returns a function that measures a name in the font of the ensemble's ring diagram. */
export function useMeasure(): Measure {
  const measure = useTextMeasurer();
  return useCallback((text) => measure(text, FONT), [measure]);
}
