import { useSyncExternalStore } from 'react';

/** The widths below which the style sheets show the layout for phones, and a single column of panes. */
const phone = matchMedia('(max-width: 700px)');
const narrow = matchMedia('(max-width: 1100px)');

function subscribe(listener: () => void): () => void {
  for (const query of [phone, narrow]) query.addEventListener('change', listener);
  return () => {
    for (const query of [phone, narrow]) query.removeEventListener('change', listener);
  };
}

export const isPhone = (): boolean => phone.matches;

export function useIsPhone(): boolean {
  return useSyncExternalStore(subscribe, isPhone);
}

export function useIsNarrow(): boolean {
  return useSyncExternalStore(subscribe, () => narrow.matches);
}
