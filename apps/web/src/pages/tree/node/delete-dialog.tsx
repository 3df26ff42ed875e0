import { COUNTER_STEPS_MAX, counterBoundsOf, lacksHashes, type NodeView } from '@vivarium/contract';
import { useState } from 'react';
import { deleteNodeMutation } from '../../../shared/api/tree.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { ConsentFields, useConsent } from '../../../shared/confirmation/consent.tsx';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { ImpactNote } from '../../../shared/impact/impact.tsx';
import { useImpactCheck } from '../../../shared/impact/use-impact.ts';
import { DeleteSummary } from '../../../shared/jobs/delete-review.tsx';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { HolderNote } from '../../../shared/jobs/holder-note.tsx';
import { PlanFrame } from '../../../shared/jobs/plan-dialog.tsx';
import { PlanTable } from '../../../shared/jobs/plan-table.tsx';
import { isSelection, type Scope, titlePath } from '../../../shared/jobs/scope.ts';
import { ownerKind } from '../../../shared/owner-kind.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { useNode } from '../../../shared/stores/use-node.ts';
import { IntentButton } from '../../../shared/ui/controls/intent-button.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { DialogActions } from '../../../shared/ui/overlays/dialog.tsx';
import { LossNotes } from '../../../shared/undo/loss-notes.tsx';
import { useNodeTexts } from '../en.ts';
import { DeletePlan } from './delete-plan.tsx';
import { RawName } from './raw-name.tsx';
import { UndoWarning } from './undo-warning.tsx';
import { DiscardNote, useUnsavedWithin } from './unsaved-note.tsx';

interface Exits {
  readonly onClose: () => void;
  readonly onGone: () => void;
}

/** Deletes a znode, a subtree or a selection. */
export function DeleteDialog({ onClose, onGone, ...scope }: Scope & Exits) {
  const t = useJobTexts();
  // One tick follows the same rules as several.
  const isSelected = isSelection(scope) || scope.marks !== undefined;
  // Decide once whether it is a leaf, so that live updates of the children do not switch the dialog.
  const [leaf, setLeaf] = useState<NodeView | null | undefined>(isSelected ? null : undefined);
  const { data: node, isError } = useNode(scope.path, leaf === undefined);
  if (leaf === undefined) {
    if (node !== undefined || isError) setLeaf(node?.stat.numChildren === 0 ? node : null);
    return null;
  }
  if (leaf !== null)
    return <DeleteOne node={leaf} onClose={onClose} onGone={onGone} onChildren={() => setLeaf(null)} />;
  const title = t(isSelection(scope) ? 'subset.delete' : 'title.delete', { path: titlePath(scope.path) });
  return <DeletePlan title={title} scope={scope} onClose={onClose} onDone={onGone} />;
}

interface DeleteOneProps extends Exits {
  readonly node: NodeView;
  readonly onChildren: () => void;
}

/** Deletes a znode without children at the displayed version. That is one write, so it needs no job or approval. */
function DeleteOne({ node, onClose, onGone, onChildren }: DeleteOneProps) {
  const t = useNodeTexts();
  const tJob = useJobTexts();
  const offerUndo = useOfferUndo();
  const guard = useGuardDraft(node.path);
  const impact = useImpactCheck([node.path], 'delete');
  const consent = useConsent([impact.confirmations], node);
  const unsaved = useUnsavedWithin({ path: node.path });
  const [seen, setSeen] = useState(node.stat);
  const { submit: remove, isPending, fault } = useSubmit(deleteNodeMutation);
  const submit = () =>
    remove(
      {
        path: node.path,
        version: seen.version,
        czxid: seen.czxid,
        guard: { ...guard.guard, ...consent.guard },
      },
      {
        onSuccess: ({ undo }) => {
          offerUndo(t('delete.done', { path: escapeInvisible(node.path) }), undo, guard.guard);
          drafts.delete(node.path);
          onGone();
        },
        onError: ({ code, current }) => {
          // The node has children now, so switch to deleting the subtree.
          if (code === 'NOTEMPTY') onChildren();
          // Show the current stat that came with the error. A retry then expects the version that the user now sees.
          else if (current) setSeen(current.stat);
        },
      },
    );
  return (
    <PlanFrame title={tJob('title.delete', { path: titlePath(node.path) })} danger onClose={onClose}>
      <ImpactNote check={impact} />
      <DeleteSummary n={1} />
      <PlanTable rows={[{ op: 'delete', path: node.path, warnings: [] }]} />
      <p className="soft">{tJob('delete.version', { version: seen.version })}</p>
      <RawName path={node.path} />
      <DiscardNote paths={unsaved} />
      {ownerKind(seen.ephemeralOwner) === 'session' ? <HolderNote path={node.path} /> : null}
      {node.aclFault === 'NOAUTH' || lacksHashes(node) ? (
        <p className="caution">{t('delete.noUndo')}</p>
      ) : (
        <UndoWarning op="delete" path={node.path} />
      )}
      <LossNotes
        by="undo"
        counters={{ due: 0, lost: counterBoundsOf(seen).most > COUNTER_STEPS_MAX ? 1 : 0, lostPaths: [] }}
      />
      <ConsentFields consent={consent} isFocused />
      <GuardFields draft={guard} />
      <FaultNote fault={fault} />
      <DialogActions onCancel={onClose}>
        <IntentButton
          disabled={isPending || !guard.isReady || impact.isPending || !consent.isGiven}
          onClick={() => void submit()}
        >
          {t('delete.submit')}
        </IntentButton>
      </DialogActions>
    </PlanFrame>
  );
}
