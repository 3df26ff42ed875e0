import type { ActivityEntry } from '@vivarium/contract';
import { type RefObject, useEffect, useState } from 'react';
import { keyOfEntry, timeOf } from './use-activity.ts';

/** Freezes a live list while it is scrolled down or focused, so that rows do not shift, and counts new entries. */
export function useHeld(
  entries: readonly ActivityEntry[],
  isLive: boolean,
  list: RefObject<HTMLElement | null>,
): { readonly shown: readonly ActivityEntry[]; readonly fresh: number; readonly release: () => void } {
  const [held, setHeld] = useState<readonly ActivityEntry[] | null>(null);
  const [isBusy, setBusy] = useState(false);
  useEffect(() => {
    const box = list.current;
    if (!isLive || box === null) return;
    const look = () => setBusy(box.scrollTop > 0 || box.contains(document.activeElement));
    // Defer the check: `document.activeElement` is updated only after `focusout`.
    const later = () => setTimeout(look, 0);
    box.addEventListener('scroll', look, { passive: true });
    box.addEventListener('focusin', look);
    box.addEventListener('focusout', later);
    return () => {
      box.removeEventListener('scroll', look);
      box.removeEventListener('focusin', look);
      box.removeEventListener('focusout', later);
    };
  }, [isLive, list]);
  useEffect(() => setHeld((now) => (isLive && isBusy ? (now ?? entries) : null)), [isLive, isBusy, entries]);
  const shown = held ?? entries;
  const known = new Set(shown.map(keyOfEntry));
  const newestMs = shown[0] === undefined ? 0 : timeOf(shown[0]);
  const fresh =
    held === null ? [] : entries.filter((each) => timeOf(each) > newestMs && !known.has(keyOfEntry(each)));
  return {
    shown,
    fresh: fresh.length,
    release() {
      const box = list.current;
      if (box?.contains(document.activeElement) === true) (document.activeElement as HTMLElement).blur();
      if (box !== null) box.scrollTop = 0;
      setHeld(null);
    },
  };
}
