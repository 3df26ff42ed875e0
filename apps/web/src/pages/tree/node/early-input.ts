import { editableText, editsAlike, lineBreakOf, openValue } from '@vivarium/values';
import { fetchNode } from '../../../shared/api/tree.ts';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { type Draft, drafts } from '../../../shared/stores/drafts.ts';
import { draftOf, isEdited } from './draft.ts';
import { chosenView } from './value/chosen-views.ts';

/** What the user did in the editor's frame before the value arrived. */
export interface EarlyInput {
  text: string;
  /** Set by Ctrl+A. The text then replaces the value instead of following it. */
  selectsAll: boolean;
  /** Set by Ctrl+S. */
  wantsReview: boolean;
  hasFocus: boolean;
}

/** The input of each znode that no draft holds yet. */
const waiting = new Map<string, EarlyInput>();

/** Returns the input that waits for a znode, and forgets it. */
export function takeEarlyInput(path: string): EarlyInput | undefined {
  const input = waiting.get(path);
  waiting.delete(path);
  return input;
}

/** Returns the input with which the frame of a loading value begins. */
export function resumeEarlyInput(path: string): EarlyInput {
  return takeEarlyInput(path) ?? { text: '', selectsAll: false, wantsReview: false, hasFocus: false };
}

export function withEarlyInput(value: string, { text, selectsAll }: EarlyInput, lineBreak: string): string {
  return (selectsAll ? '' : value) + text.replaceAll('\n', lineBreak);
}

/**
 * Passes the input of a frame that is being removed to the editor that replaces it. If there is none, as when another
 * znode is opened first, the input becomes a draft. `onRefused` receives a text that fits no draft.
 */
export async function passOnEarlyInput(
  path: string,
  input: EarlyInput,
  onRefused: (text: string) => void,
): Promise<void> {
  waiting.set(path, input);
  // An editor takes it in the same commit.
  await Promise.resolve();
  if (waiting.get(path) !== input) return;
  Object.assign(input, { hasFocus: false, wantsReview: false });
  const base = input.text === '' ? null : await readDraft(path).catch(() => null);
  // The user may have returned to the znode meanwhile.
  if (waiting.get(path) !== input) return;
  waiting.delete(path);
  if (input.text === '') return;
  if (base === null) return onRefused(input.text);
  const draft = { ...base, text: withEarlyInput(base.text, input, lineBreakOf(base.text)) };
  if (isEdited(draft)) drafts.set(path, draft);
}

/** Returns the draft that the editor would begin with; null if it would show no text. */
async function readDraft(path: string): Promise<Draft | null> {
  const node = await fetchNode(path, null);
  if (node.isMasked === true) return null;
  const opened = openValue(bytesOfBase64(node.data), chosenView(path));
  const isText = opened.format !== 'hex' && opened.unsure === null && opened.irreversible() === undefined;
  const text = isText ? editableText(opened) : null;
  if (text === null) return null;
  const draft = drafts.get(path) ?? draftOf(node, text, opened.view);
  return editsAlike(draft.view, opened.view) ? draft : null;
}
