import type { NodeView } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { revealNodeMutation } from '../../../../shared/api/tree.ts';
import { useSubmit } from '../../../../shared/api/use-submit.ts';
import { bytesOfBase64 } from '../../../../shared/http/bytes.ts';
import { useWriteDisabledReason } from '../../../../shared/stores/disabled-reason.ts';
import { drafts, useHasDraft } from '../../../../shared/stores/drafts.ts';
import { Button } from '../../../../shared/ui/controls/button.tsx';
import { FaultNote } from '../../../../shared/ui/notes/fault-note.tsx';
import { useTreeParams } from '../../../../shared/url/use-tree-params.ts';
import { reviewStagedDraft } from '../../save/save-state.ts';
import { isEdited, replacingDraft } from '../draft.ts';
import { useValueTexts } from '../value/en.ts';
import { useHistoryTexts } from './en.ts';

interface RestoreButtonProps {
  readonly node: NodeView;
  readonly canWrite: boolean;
  /** Base64, or null for no data. */
  readonly data: string | null;
  readonly children: ReactNode;
}

/** Makes an earlier value the znode's draft, and opens its review. Canceling the review takes that back. */
export function RestoreButton({ node, canWrite, data, children }: RestoreButtonProps) {
  const t = useHistoryTexts();
  const tValue = useValueTexts();
  const { go } = useTreeParams();
  const { path, isMasked } = node;
  const hasDraft = useHasDraft(path);
  const disabledReason = useWriteDisabledReason('edit', path);
  const { submit: reveal, fault } = useSubmit(revealNodeMutation);
  const restore = (base: NodeView): void => {
    const draft = replacingDraft(base, bytesOfBase64(data ?? ''), data === null);
    const earlier = drafts.get(path);
    const undo = (): void => {
      if (earlier === undefined) drafts.delete(path);
      else drafts.set(path, earlier);
      void go({ tab: 'history' });
    };
    if (isEdited(draft)) drafts.set(path, draft);
    void go({ tab: 'data', as: undefined, show: undefined }).then(
      () => isEdited(draft) && reviewStagedDraft(path, undo),
    );
  };
  const isCurrent = !isMasked && data === (node.isNull && node.data === '' ? null : node.data);
  return (
    <>
      <Button
        disabledReason={
          disabledReason ?? (hasDraft ? tValue('draft.first') : isCurrent ? t('current') : null)
        }
        disabled={!canWrite}
        // The review compares with the current value, which a masked znode lacks.
        onClick={() => (isMasked ? void reveal({ path, at: null }, { onSuccess: restore }) : restore(node))}
      >
        {children}
      </Button>
      <FaultNote fault={fault} />
    </>
  );
}
