import type { Change } from '@vivarium/contract';
import { useEffect } from 'react';
import { createStore, useStore } from '../../../shared/store.ts';
import { changes } from '../../../shared/stores/changes.ts';

type Notices = Extract<Change, { kind: 'notices' }>;

const notices = createStore<Notices | null>(null);

/**
 * Returns the ensemble's important events, newest first; null until they arrive. The server sends these events only to
 * pages that also call `useOutline`.
 */
export function useNotices(): Notices | null {
  useEffect(() => changes.on('notices', (change) => notices.set(change)), []);
  return useStore(notices, (now) => now);
}
