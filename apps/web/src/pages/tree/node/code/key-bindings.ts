import { defaultKeymap, historyKeymap, indentLess, indentMore } from '@codemirror/commands';
import { indentUnit } from '@codemirror/language';
import { searchKeymap } from '@codemirror/search';
import type { Extension } from '@codemirror/state';
import { EditorView, type KeyBinding } from '@codemirror/view';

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
  { key: 'Tab', run: indent, shift: indentLess },
];

/** After Tab has moved the focus into the editor, a further Tab within this time leaves it again, ms. */
const TAB_THROUGH_MS = 3_000;

/** Lets a user who tabs through the page pass the editor without changing its text. */
export function tabThrough(): Extension {
  let wasPressedInEditor = false;
  return EditorView.domEventObservers({
    keydown: ({ key }) => {
      wasPressedInEditor ||= key === 'Tab';
    },
    blur: (_, view) => {
      wasPressedInEditor = false;
      view.setTabFocusMode(false);
    },
    mousedown: (_, view) => view.setTabFocusMode(false),
    keyup: ({ key }, view) => {
      if (key !== 'Tab') return;
      if (!wasPressedInEditor) view.setTabFocusMode(TAB_THROUGH_MS);
      wasPressedInEditor = false;
    },
  });
}

/** Inserts one level of indentation at the caret, or indents the selected lines. */
function indent(view: EditorView): boolean {
  const { state } = view;
  if (state.readOnly || state.selection.ranges.some(({ empty }) => !empty)) return indentMore(view);
  view.dispatch(state.replaceSelection(state.facet(indentUnit)), {
    scrollIntoView: true,
    userEvent: 'input',
  });
  return true;
}
