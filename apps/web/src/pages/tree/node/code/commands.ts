import { createStore } from '../../../../shared/store.ts';
import type { MenuItem } from '../../../../shared/ui/overlays/menu.tsx';

/** Commands of the editor that is on the page, for the menu of the value. */
export const editorCommands = createStore<readonly MenuItem[]>([]);
