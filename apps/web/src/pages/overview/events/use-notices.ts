import type { NoticeView } from '@vivarium/contract';
import { useEffect } from 'react';
import { createStore, useStore } from '../../../shared/store.ts';
import { changes } from '../../../shared/stores/changes.ts';

const notices = createStore<readonly NoticeView[] | null>(null);

/** Returns the important events, newest first; null until they arrive. They are sent to pages that use `useOutline`. */
export function useNotices(): readonly NoticeView[] | null {
  useEffect(() => changes.on('notices', (change) => notices.set(change.notices)), []);
  return useStore(notices, (now) => now);
}
