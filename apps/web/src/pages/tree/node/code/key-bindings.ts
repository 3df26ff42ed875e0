import { defaultKeymap, historyKeymap } from '@codemirror/commands';
import { searchKeymap } from '@codemirror/search';
import type { KeyBinding } from '@codemirror/view';

/**
 * Keys that the page uses and CodeMirror's defaults would take first: they insert a line, clear the selection, and
 * delete a line or (on macOS) the rest of it.
 */
const PAGE_KEYS = new Set(['Mod-Enter', 'Escape', 'Shift-Mod-k', 'Ctrl-k']);

/** The code editor's keys, without those of the page. Escape still closes the editor's search panel first. */
export const KEY_BINDINGS: readonly KeyBinding[] = [
  ...defaultKeymap.filter(({ key, mac }) => !PAGE_KEYS.has(key ?? mac ?? '')),
  ...historyKeymap,
  ...searchKeymap,
];
