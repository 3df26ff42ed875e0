import { useMemo } from 'react';
import { visible } from '../path.ts';
import { useStore } from '../store.ts';
import { usePastMoment } from '../url/past-moment.ts';
import { bytesOfText } from '../wire/bytes.ts';
import { type Draft, drafts, edited, type StoredValue } from './drafts.ts';
import { useZnodeView } from './znode-view.ts';

/** The unsaved edits in the rows of tables, by path. */
export type RowEdits = ReadonlyMap<string, Draft>;

/** Returns the beginning of a value if that is all of its `bytes`, and one line without invisible characters. */
export function wholeLine(text: string | null | undefined, bytes: number): string | null {
  if (text == null || visible(text) !== text) return null;
  return bytesOfText(text).length === bytes ? text : null;
}

/** Returns a draft that replaces a stored value with a text, as UTF-8. */
export function draftOver({ text: baseText, czxid, version }: StoredValue, text: string): Draft {
  return { view: 'text', text, baseText: baseText ?? '…', baseCzxid: czxid, baseVersion: version };
}

/** The edits that are being saved. */
let sent: RowEdits | undefined;

/** Notes a save until the returned function is called. Meanwhile, typing the old value again is an edit too. */
export function noteSaving(edits: RowEdits): () => void {
  sent = edits;
  return () => {
    sent = undefined;
    for (const path of edits.keys()) {
      const edit = drafts.get(path);
      if (edit?.isInRow) keepEdit(path, edit);
    }
  };
}

/** Keeps an edit for the next save, or drops it if it changes nothing. */
export function keepEdit(path: string, edit: Draft): void {
  const isBaseOutdated = edit.theirs !== undefined || sent?.get(path)?.baseVersion === edit.baseVersion;
  if (edit.text === edit.baseText && !isBaseOutdated) drafts.delete(path);
  else drafts.set(path, { ...edit, isInRow: true });
}

/** Compares the edit of a znode with what is stored; null stands for no znode. */
export function noteStored(path: string, stored: StoredValue | null): void {
  const edit = drafts.get(path);
  if (!edit?.isInRow) return;
  const known = edit.theirs ?? { czxid: edit.baseCzxid, version: edit.baseVersion };
  // A member that is behind can report an earlier state.
  const age = stored?.czxid === known.czxid ? known.version - stored.version : -1;
  if (age > 0 || (age === 0 && (stored?.text === null || edit.theirs === undefined))) return;
  const isUntouched = stored?.czxid === edit.baseCzxid && stored.text === edit.baseText;
  if (isUntouched || stored?.text === edit.text) keepEdit(path, draftOver(stored, edit.text));
  else keepEdit(path, { ...edit, theirs: stored });
}

/** Returns the draft of a znode. A page that shows the past has none. */
export function useDraftOf(path: string): Draft | undefined {
  const isLive = usePastMoment() === null;
  return useStore(edited, (paths) => (isLive && paths.has(path) ? drafts.get(path) : undefined));
}

/** Returns the edits, and follows their znodes, also those that are not in view. */
export function useRowEdits(): RowEdits {
  const paths = useStore(edited, (now) => now);
  const edits = useMemo(() => {
    const all = [...paths].sort().map((path) => [path, drafts.get(path)] as const);
    return new Map(all.flatMap(([path, draft]) => (draft?.isInRow ? [[path, draft] as const] : [])));
  }, [paths]);
  useZnodeView(
    { values: [...edits.keys()] },
    {
      onChange({ change, path, stat, text, isDenied }) {
        if (change !== 'stat' || isDenied || !edited.get().has(path)) return;
        noteStored(
          path,
          stat && { text: wholeLine(text, stat.dataLength), czxid: stat.czxid, version: stat.version },
        );
      },
    },
  );
  return edits;
}
