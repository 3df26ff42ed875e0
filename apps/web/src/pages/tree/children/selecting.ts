import { createStore } from '../../../shared/store.ts';

/** Whether children are selected in the table. The parent's Delete then moves into the menu, to avoid a mix-up. */
export const isSelecting = createStore(false);
