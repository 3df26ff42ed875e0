import type { Scope } from '../../../shared/jobs/scope.ts';
import { createStore } from '../../../shared/store.ts';
import type { PopupPosition } from '../../../shared/ui/overlays/popup.tsx';
import type { CopyDialogProps } from '../node/copy-dialog.tsx';
import type { Template } from '../node/template.ts';
import { selectionStore } from '../selection/selected.ts';
import { EMPTY_SELECTION } from '../selection/selection.ts';
import type { SheetRow } from '../sheet/sheet-row.ts';

/** Actions on znodes that open a dialog. */
export type NodeAction = 'create' | 'delete' | 'copy' | 'move' | 'rename' | 'export' | 'import';

export interface PendingAction extends Pick<CopyDialogProps, 'foreign'> {
  readonly what: NodeAction;
  readonly scope: Scope;
  /** The name and the content with which the form for a new znode begins. */
  readonly name?: string;
  readonly like?: Template | undefined;
}

/** The action whose dialog is open. */
export const pendingAction = createStore<PendingAction | null>(null);

export interface OpenMenu {
  readonly at: PopupPosition;
  readonly path: string;
  /** Whether the menu acts on the selection instead of `path`. */
  readonly isOfSelection: boolean;
  /** They decide the entries of the menu until the znode has been read. */
  readonly facts?: SheetRow['facts'] | undefined;
}

/** The menu that a row has opened. */
export const rowMenu = createStore<OpenMenu | null>(null);

/** Counts the writes that the dialogs have finished. A table shows their result even while it holds its order. */
export const finishedWrites = createStore(0);

export function finishWrite(): void {
  selectionStore.set(EMPTY_SELECTION);
  finishedWrites.set(finishedWrites.get() + 1);
}
