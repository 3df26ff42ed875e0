import { type NodeView, UNDO_OFFER_MS, type WriteGuard } from '@vivarium/contract';
import { type Bytes, type Step as DecodingStep, utf8 } from '@vivarium/values';
import { useEffect, useState } from 'react';
import { setDataMutation } from '../../../shared/api/tree.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import type { Draft } from '../../../shared/stores/drafts.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { say } from '../../../shared/ui/toast.ts';
import { base64OfBytes } from '../../../shared/wire/bytes.ts';
import { useNodeTexts } from '../en.ts';
import type { Opened } from './decode/view.ts';
import { draftOf, draftState, isEdited, rebased, savesNull } from './draft.ts';

export type Step = 'edit' | 'review' | 'saving';

/** Returns the bytes to store for a text, or the name of the encoding that lacks one of its characters. */
export function encodeText(opened: Opened, text: string): Bytes | DecodingStep | 'text' {
  const content = utf8.encode(text);
  return content === null ? 'text' : opened.encode(content);
}

/** Manages the draft of a node: editing, conflicts and saving. */
export function useDraft(node: NodeView, text: string, opened: Opened) {
  const { view } = opened;
  const nt = useNodeTexts();
  const offerUndo = useOfferUndo();
  const [draft, setDraftState] = useState<Draft>(() => drafts.get(node.path) ?? draftOf(node, text, view));
  const [step, setStep] = useState<Step>('edit');
  const { submit, fault, reset } = useSubmit(setDataMutation);
  const setDraft = (next: Draft): void => {
    if (isEdited(next)) drafts.set(node.path, next);
    else drafts.delete(node.path);
    setDraftState(next);
  };
  useEffect(() => {
    // Update the text from the node only while there are no unsaved edits.
    if (drafts.get(node.path) === undefined) setDraftState(draftOf(node, text, view));
  }, [node, text, view]);
  const send = async (guard: WriteGuard): Promise<void> => {
    const bytes = encodeText(opened, draft.text);
    if (typeof bytes === 'string') return;
    setStep('saving');
    const data = base64OfBytes(bytes);
    const isNull = savesNull(draft);
    const { baseVersion: version, baseCzxid: czxid } = draft;
    await submit(
      { path: node.path, data, isNull, version, czxid, guard },
      {
        onSuccess: ({ stat, undo }) => {
          drafts.delete(node.path);
          setDraftState(draftOf({ ...node, data, isNull, stat }, draft.text, view));
          offerUndo(nt('editor.saved', { version: stat.version }), undo, guard);
        },
      },
    );
    setStep('edit');
  };
  const settle = (next: Draft): void => {
    reset();
    setStep('edit');
    setDraft(next);
  };
  return {
    draft,
    state: draftState(draft, node),
    step,
    setStep,
    fault,
    send,
    type: (next: string) => setDraft({ ...draft, text: next }),
    discard: () => {
      const typed = draft;
      settle(draftOf(node, text, view));
      say(nt('editor.discarded'), { text: nt('editor.restore'), run: () => settle(typed) }, UNDO_OFFER_MS);
    },
    keepMine: (mine = draft.text) => settle({ ...rebased(draft, node, text), text: mine }),
  };
}
