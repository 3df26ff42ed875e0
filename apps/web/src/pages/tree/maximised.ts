import { createStore } from '../../shared/store.ts';

/** Whether a value has the whole page. A `:has()` rule for this would restyle all panes when one of them changes. */
export const isMaximised = createStore(false);
