import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { createStore, useStore } from '../../store.ts';

/** The free space to the right of a page's tabs; null on pages without tabs. */
export const besideTabs = createStore<HTMLElement | null>(null);

/** Shows a page's own controls in the row of its tabs. */
export function BesideTabs({ children }: { readonly children: ReactNode }) {
  const slot = useStore(besideTabs, (state) => state);
  return slot === null ? null : createPortal(children, slot);
}
