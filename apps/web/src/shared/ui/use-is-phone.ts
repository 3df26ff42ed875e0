import { useSyncExternalStore } from 'react';

/** The width below which the style sheets show the layout for phones. */
const phone = matchMedia('(max-width: 700px)');

function subscribe(listener: () => void): () => void {
  phone.addEventListener('change', listener);
  return () => phone.removeEventListener('change', listener);
}

export const isPhone = (): boolean => phone.matches;

export function useIsPhone(): boolean {
  return useSyncExternalStore(subscribe, isPhone);
}
