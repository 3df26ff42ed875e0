import type { NoticeView } from '@vivarium/contract';
import { useEffect } from 'react';
import { createStore, useStore } from '../../../shared/store.ts';
import { changes } from '../../../shared/stores/changes.ts';

const notices = createStore<readonly NoticeView[] | null>(null);

/**
 * Returns the ensemble's important events, newest first; null until they arrive. The server sends these events only to
 * pages that also call `useOutline`.
 */
export function useNotices(): readonly NoticeView[] | null {
  useEffect(() => changes.on('notices', (change) => notices.set(change.notices)), []);
  return useStore(notices, (now) => now);
}
