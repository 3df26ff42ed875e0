import { useEffect, useState } from 'react';
import { nextPaint } from '../../next-paint.ts';

/** Returns whether a frame has been painted with `item`. Work that waits for it does not delay that frame. */
export function useIsPainted(item: string | undefined): boolean {
  const [painted, setPainted] = useState<string>();
  if (painted !== undefined && painted !== item) setPainted(undefined);
  useEffect(() => {
    let isCurrent = true;
    if (item !== undefined) void nextPaint().then(() => isCurrent && setPainted(item));
    return () => {
      isCurrent = false;
    };
  }, [item]);
  return item !== undefined && painted === item;
}
