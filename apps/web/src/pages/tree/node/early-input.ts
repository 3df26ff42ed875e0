import { editableText, editsAlike, lineBreakOf, openValue } from '@vivarium/values';
import { fetchNode } from '../../../shared/api/tree.ts';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { type Draft, drafts } from '../../../shared/stores/drafts.ts';
import { saveRequest } from '../save/save-state.ts';
import { draftOf, isEdited } from './draft.ts';
import { chosenView } from './value/chosen-views.ts';

/** What the user did in the editor's frame before the value arrived. */
export interface EarlyInput {
  text: string;
  /** Set from Ctrl+A until the selection is replaced or left. */
  selectsAll: boolean;
  /** Whether the text replaces the value instead of following it. */
  replaces: boolean;
  /** Set by Ctrl+S. */
  wantsReview: boolean;
  hasFocus: boolean;
}

/** The input of each znode that no draft holds yet. */
const waiting = new Map<string, EarlyInput>();

export const isEdit = ({ text, replaces }: EarlyInput): boolean => text !== '' || replaces;

/** Returns the input that waits for a znode, and forgets it. Without `canEdit`, an edit is left to become a draft. */
export function takeEarlyInput(path: string, canEdit = true): EarlyInput | undefined {
  const input = waiting.get(path);
  if (input !== undefined && isEdit(input) && !canEdit) return undefined;
  waiting.delete(path);
  return input;
}

/** Returns the input with which the frame of a loading value begins. */
export function resumeEarlyInput(path: string): EarlyInput {
  return (
    takeEarlyInput(path) ?? {
      text: '',
      selectsAll: false,
      replaces: false,
      wantsReview: false,
      hasFocus: false,
    }
  );
}

export function withEarlyInput(value: string, { text, replaces }: EarlyInput, lineBreak: string): string {
  return (replaces ? '' : value) + text.replaceAll('\n', lineBreak);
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
  const base = isEdit(input) ? await readDraft(path).catch(() => null) : null;
  // A draft must not join a save that the user has already confirmed.
  if (base !== null) await untilNoSave();
  // The user may have returned to the znode meanwhile.
  if (waiting.get(path) !== input) return;
  waiting.delete(path);
  if (base === null) return input.text === '' ? undefined : onRefused(input.text);
  const draft = { ...base, text: withEarlyInput(base.text, input, lineBreakOf(base.text)) };
  if (isEdited(draft)) drafts.set(path, draft);
}

function untilNoSave(): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (saveRequest.get() !== null) return;
      unsubscribe();
      resolve();
    };
    const unsubscribe = saveRequest.subscribe(check);
    check();
  });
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
