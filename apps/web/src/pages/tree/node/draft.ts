import type { NodeView } from '@vivarium/contract';
import type { Draft } from '../../../shared/stores/drafts.ts';
import type { View } from '../../../shared/url/tree-search.ts';

export type DraftState = 'clean' | 'dirty' | 'conflict' | 'recreated';

/** Compares a draft with the current node. */
export function draftState(draft: Draft, node: NodeView): DraftState {
  if (draft.text === draft.baseText) return 'clean';
  if (draft.baseCzxid !== node.stat.czxid) return 'recreated';
  return draft.baseVersion === node.stat.version ? 'dirty' : 'conflict';
}

export function draftOf(node: NodeView, text: string, view: View): Draft {
  return { view, text, baseText: text, baseVersion: node.stat.version, baseCzxid: node.stat.czxid };
}

/** Returns a draft that keeps the user's text but has the node's current version as its base. */
export function rebased(draft: Draft, node: NodeView, theirs: string): Draft {
  return { ...draftOf(node, theirs, draft.view), text: draft.text };
}
