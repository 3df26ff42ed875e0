import type { FailoverView } from '@vivarium/contract';
import { createStore } from '../../shared/store.ts';

export interface OpenedRecording {
  readonly name: string;
  readonly view: FailoverView;
}

/** The failover recording that the user opened from a file. It is kept until the page is closed. */
export const openedRecording = createStore<OpenedRecording | null>(null);
