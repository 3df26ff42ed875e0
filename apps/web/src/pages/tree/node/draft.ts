import type { NodeView } from '@vivarium/contract';
import { type Bytes, editsAlike, encodeText, openValue, replacement, stepsOf } from '@vivarium/values';
import { base64OfBytes, bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { isMultiline } from '../../../shared/line-end.ts';
import { createStore } from '../../../shared/store.ts';
import type { Draft } from '../../../shared/stores/drafts.ts';
import type { ViewParam } from '../../../shared/url/tree-search.ts';
import type { Caret, Point } from './plain-area.tsx';

const CELL_CHARS_MAX = 2_000;

export type DraftState = 'clean' | 'dirty' | 'conflict' | 'recreated';

/** Returns whether saving the draft stores no data (null). */
export function savesNull({ text, isNull }: Draft): boolean {
  return text === '' && isNull === true;
}

export function isEdited(draft: Draft): boolean {
  return draft.text !== draft.baseText || savesNull(draft) !== (draft.baseIsNull === true);
}

/** Compares a draft with the current node. */
export function draftState(draft: Draft, node: NodeView): DraftState {
  if (draft.baseCzxid !== node.stat.czxid) return 'recreated';
  if (draft.baseVersion !== node.stat.version) return 'conflict';
  return isEdited(draft) ? 'dirty' : 'clean';
}

/** Whether the text of a draft is stored as it is, in UTF-8. */
export function isPlainText({ view }: Draft): boolean {
  return editsAlike(view, 'text');
}

/** Whether a cell can show and edit all of a draft. */
export function fitsCell(draft: Draft): boolean {
  const fits = (text: string): boolean => text.length <= CELL_CHARS_MAX && !isMultiline(text);
  return isPlainText(draft) && fits(draft.text) && fits(draft.baseText);
}

/** Returns the stored bytes that a draft began with; null for an encoded draft of 0.6.0 until the editor opens it. */
export function baseBytesOf({ view, baseData, baseText }: Draft): Bytes | null {
  if (stepsOf(view).length > 0) return baseData === undefined ? null : bytesOfBase64(baseData);
  const bytes = encodeText(openValue(new Uint8Array(), view), baseText);
  return 'cause' in bytes ? null : bytes;
}

/** Returns whether the node already holds the `bytes` of a draft, as after a save whose answer was lost. */
export function isStored(draft: Draft, bytes: Bytes, node: NodeView): boolean {
  return savesNull(draft) === (node.isNull === true) && base64OfBytes(bytes) === node.data;
}

export function draftOf(node: NodeView, text: string, view: ViewParam): Draft {
  const isNull = node.isNull === true;
  const { version, czxid } = node.stat;
  const baseData = stepsOf(view).length > 0 ? node.data : undefined;
  return {
    view,
    text,
    isNull,
    baseData,
    baseText: text,
    baseIsNull: isNull,
    baseVersion: version,
    baseCzxid: czxid,
  };
}

/** Returns a draft that keeps the user's text, but is based on `theirs`, an unedited draft of a later version. */
export function rebaseDraft(draft: Draft, theirs: Draft): Draft {
  return { ...theirs, text: draft.text, isNull: savesNull(draft) };
}

/** Returns a draft that stores exactly these bytes: as text if that is possible, otherwise in hex. */
export function replacingDraft(node: NodeView, bytes: Bytes, isNull: boolean): Draft {
  const { view, baseText, text } = replacement(bytesOfBase64(node.data), bytes);
  return { ...draftOf(node, baseText, view), text, isNull };
}

/** The drafts that a cell has handed over, each with the place at which typing continues in the editor. */
export const continuedDrafts = new WeakMap<Draft, Caret>();

/** The editor on screen, so that the review can refer to its lines. */
export const openEditor = createStore<{
  readonly path: string;
  /** The znode with its whole value, also if that is masked and was revealed. */
  readonly node: NodeView;
  /** Passes the last keys on to the draft. */
  readonly flush: () => void;
  /** The text as the editor shows it, which for JSON is formatted. */
  readonly shown: string;
  readonly moveCaret: (offset: number) => void;
  readonly focusAt: (at: Caret | Point) => void;
  /** Replaces the text as if it had been typed; null if the editor takes no text. */
  readonly type: ((text: string) => void) | null;
} | null>(null);
