import type { AttentionItem } from '@vivarium/contract';
import { useEffect } from 'react';
import { createStore, useStore } from '../../../shared/store.ts';
import { changes } from '../../../shared/stores/changes.ts';

const NOTHING: readonly AttentionItem[] = [];
const attention = createStore(NOTHING);

/** Returns the current problems, most urgent first. The server sends them only to pages that use `useOutline`. */
export function useAttention(): readonly AttentionItem[] {
  useEffect(() => changes.on('attention', ({ items }) => attention.set(items)), []);
  return useStore(attention, (now) => now);
}
