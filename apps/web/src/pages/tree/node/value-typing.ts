// Holds what is typed for a value that is still loading, and passes it to that znode's editor.

import { lineBreakOf } from '@vivarium/values';
import { useLayoutEffect } from 'react';
import { flushSync } from 'react-dom';
import { displayPath } from '../../../shared/path.ts';
import { sourceHas } from '../../../shared/source.ts';
import { createStore, useStore } from '../../../shared/store.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { TextHold } from '../../../shared/ui/keyboard/held-text.ts';
import { whenInputPauses } from '../../../shared/ui/keyboard/input-pause.ts';
import { applyTyped } from '../../../shared/ui/keyboard/typed-text.ts';
import { saveRequest } from '../save/save-state.ts';
import { isSaveKey } from '../sheet/cell-input.tsx';
import { openEditor } from './draft.ts';
import { indentOnTab } from './indent.ts';
import { leaveEditor } from './leave-editor.ts';
import type { Caret, Point } from './plain-area.tsx';

interface ValueHold {
  readonly path: string;
  readonly hold: TextHold;
  /** The place that was clicked; null if that was in another tab, and undefined if the keyboard moved the focus. */
  readonly point: Point | null | undefined;
  /** Set until the pane has switched to the value's tab. */
  readonly isNavigating: boolean;
}

const current = createStore<ValueHold | null>(null);
/** The last hold that has found no place, and may still be taking keys. */
let refused: ValueHold | undefined;

/** Takes the focus and the keys for the editor of a znode that is not there yet. */
export function holdForValue(path: string, point?: Point | null, navigation?: Promise<void>): void {
  const last = current.get();
  if (last?.path === path && !last.hold.hasEnded && last.hold.typed.isEdit) {
    last.hold.focus();
    return;
  }
  last?.hold.end();
  const hold: TextHold = new TextHold({
    subject: displayPath(path),
    frame: document.querySelector('[data-pane-stop]:has([role=tabpanel])')?.getBoundingClientRect(),
    onKey: (event) => onKey(event, hold),
  });
  hold.focus();
  current.set({ path, hold, point, isNavigating: navigation !== undefined });
  void navigation?.finally(() => {
    if (current.get()?.hold === hold) current.set({ path, hold, point, isNavigating: false });
  });
}

function onKey(event: KeyboardEvent, hold: TextHold): void {
  const isSave = isSaveKey(event);
  if (isSave || event.key === 'Escape' || hold.field.readOnly) event.preventDefault();
  // The review has to wait for the value. Later keys are meant for the review.
  if (isSave && current.get()?.hold === hold) hold.field.readOnly = true;
  if (!event.defaultPrevented) indentOnTab(event);
  if (event.key !== 'Escape') return;
  event.stopPropagation();
  leaveEditor();
  hold.end();
}

/** Passes the held text to the editor once the pane shows `path` in full, or else says that it was not added. */
export function useValueTyping(path: string, isLoading: boolean): void {
  const held = useStore(current, (state) => state);
  // A value can arrive before the stream says whether the user may write. Until then, its field takes no text.
  const isConnecting = useStream(({ link }) => link.state === 'connecting') && sourceHas('writes');
  useLayoutEffect(() => (isConnecting ? holdClickedValues(path) : undefined), [path, isConnecting]);
  useLayoutEffect(() => {
    if (held?.path !== path || held.isNavigating || isLoading || isConnecting) return;
    // The microtask runs after this render and before the next key.
    queueMicrotask(() => whenInputPauses(() => deliver(held)));
  }, [held, path, isLoading, isConnecting]);
  // The user has left the znode without a click, as with Back.
  useLayoutEffect(
    () => () => {
      for (const each of [current.get(), refused]) if (each?.path === path) each.hold.end();
    },
    [path],
  );
}

/** Takes the clicks into the editor and the table's values, until the returned function is called. */
function holdClickedValues(path: string): () => void {
  const listening = new AbortController();
  const onPress = (event: MouseEvent): void => {
    const field = (event.target as Element).closest('#editor, .cm-editor, [data-sheet] [data-value]');
    if (field === null || event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.type === 'mousedown')
      holdForValue(path, field.matches('[data-value]') ? null : { x: event.clientX, y: event.clientY });
  };
  for (const type of ['mousedown', 'click'] as const)
    addEventListener(type, onPress, { capture: true, signal: listening.signal });
  return () => listening.abort();
}

type Editor = NonNullable<ReturnType<typeof openEditor.get>>;

const ALL: Caret = { anchor: 0, head: Infinity };
const END: Caret = { anchor: Infinity, head: Infinity };

function deliver(held: ValueHold): void {
  const { path, hold, point } = held;
  if (current.get() !== held || hold.hasEnded) return;
  current.set(null);
  const editor = openEditor.get()?.path === path && point !== null ? openEditor.get() : null;
  const wantsReview = hold.field.readOnly;
  // After a click that has reached no field, the next letters would otherwise be shortcuts.
  if (!hold.typed.isEdit && (editor !== null || point === undefined)) passFocus(held, editor);
  else if (editor === null || !passText(held, editor)) {
    refused = held;
    hold.refuse();
  }
  if (wantsReview && hold.hasEnded && drafts.get(path) !== undefined) saveRequest.set('review');
}

function passFocus({ hold, point }: ValueHold, editor: Editor | null): void {
  const { nextPlace } = hold.take();
  if (editor === null) return;
  const isAtEnd = nextPlace === 'end' || (nextPlace === 'lineEnd' && !editor.shown.includes('\n'));
  const caret = isAtEnd ? END : (point ?? { anchor: 0, head: 0 });
  flushSync(() => editor.focusAt(nextPlace === 'all' ? ALL : caret));
}

/** Returns false if the editor takes no text, or if the text's position would be a guess. */
function passText({ hold, point }: ValueHold, { shown, type, focusAt }: Editor): boolean {
  const { typed, field } = hold;
  const isAtEnd = (typed.place === 'selection' || typed.place === 'lineEnd') && isBeyondText(point);
  const next = applyTyped(shown.replaceAll('\r\n', '\n'), null, isAtEnd ? { ...typed, place: 'end' } : typed);
  if (type === null || next === null) return false;
  const head = next.caret - (typed.text.length - field.selectionEnd);
  hold.take();
  flushSync(() => {
    type(next.value.replaceAll('\n', lineBreakOf(shown)));
    focusAt(typed.nextPlace === 'all' ? ALL : { anchor: head, head });
  });
  return true;
}

/** A click below or after the last line means the end, whatever the text is. Any other was aimed at unseen text. */
function isBeyondText(point: ValueHold['point']): boolean {
  const line = document.querySelector('#editor > :last-child');
  if (!point || line === null) return false;
  const range = new Range();
  range.selectNodeContents(line);
  const end = [...range.getClientRects()].at(-1) ?? line.getBoundingClientRect();
  return point.y > end.bottom || (point.y >= end.top && point.x >= end.right);
}
