import { createStore } from '../../../shared/store.ts';

/** Whether children are selected in the table. Its rows are then not read again. */
export const isSelecting = createStore(false);
