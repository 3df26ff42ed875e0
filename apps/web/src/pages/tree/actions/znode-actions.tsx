import { useEffect } from 'react';
import { nodeExists } from '../../../shared/api/tree.ts';
import { isWithin, parentOf, toAbsolutePath } from '../../../shared/path.ts';
import { useStore } from '../../../shared/store.ts';
import { changeEmitter } from '../../../shared/stores/changes.ts';
import { useTree } from '../../../shared/stores/tree-context.ts';
import { LazyBoundary } from '../../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../../shared/ui/loading/lazy-component.tsx';
import { leaveSelection, selectionStore, setSelection, steppedTo } from '../selection/selected.ts';
import { EMPTY_SELECTION, withRows } from '../selection/selection.ts';
import {
  finishWrite,
  type NodeAction,
  type PendingAction,
  pendingAction,
  rowMenu,
} from './pending-action.ts';
import { ZnodeMenu } from './znode-menu.tsx';

// Dialogs load on first use.
const CreateDialog = lazyComponent(async () => (await import('../node/create-dialog.tsx')).CreateDialog);
const DeleteDialog = lazyComponent(async () => (await import('../node/delete-dialog.tsx')).DeleteDialog);
const CopyDialog = lazyComponent(async () => (await import('../node/copy-dialog.tsx')).CopyDialog);
const ExportDialog = lazyComponent(async () => (await import('../transfer/export-dialog.tsx')).ExportDialog);
const ImportDialog = lazyComponent(async () => (await import('../transfer/import-dialog.tsx')).ImportDialog);

interface ZnodeActionsProps {
  /** The znode that the page has open. */
  readonly open?: string;
  /** Receives the znode to open after a write: a new one, or the one that follows the open znode. */
  readonly onOpen?: (path: string, after: NodeAction) => void;
  readonly onCancel?: () => void;
}

/** The menu of a row, and the dialogs of the actions on znodes. */
export function ZnodeActions(props: ZnodeActionsProps) {
  const menu = useStore(rowMenu, (state) => state);
  const action = useStore(pendingAction, (state) => state);
  useEffect(() => {
    // A held arrow key can be a row ahead of the address.
    if (steppedTo.get() === null) leaveSelection();
    else if (steppedTo.get() === props.open) steppedTo.set(null);
  }, [props.open]);
  useEffect(() => {
    const stop = changeEmitter.on('znode', ({ change, path, stat, isDenied }) => {
      const current = selectionStore.get();
      const isGone = change === 'deleted' || (change === 'stat' && stat === null && !isDenied);
      if (isGone && current.checked.has(path))
        setSelection({ ...current, ...withRows(current, [{ path, facts: null }], false) });
    });
    return () => {
      stop();
      selectionStore.set(EMPTY_SELECTION);
      steppedTo.set(null);
      rowMenu.set(null);
      pendingAction.set(null);
    };
  }, []);
  return (
    <>
      {menu && <ZnodeMenu {...menu} onClose={() => rowMenu.set(null)} />}
      <LazyBoundary
        fallback={null}
        takesKeys
        onCancel={() => {
          pendingAction.set(null);
          props.onCancel?.();
        }}
      >
        {action && <ActionDialog {...props} {...action} />}
      </LazyBoundary>
    </>
  );
}

function ActionDialog({
  what,
  scope,
  name = '',
  like,
  foreign,
  open,
  onOpen,
  onCancel,
}: ZnodeActionsProps & PendingAction) {
  const tree = useTree();
  const { path, selection, paths = selection ? [] : [path] } = scope;
  const aroundOpen = paths.find((each) => open !== undefined && isWithin(open, each));
  const onClose = (): void => {
    pendingAction.set(null);
    onCancel?.();
  };
  const finish = (next: string | undefined): void => {
    pendingAction.set(null);
    finishWrite();
    if (next !== undefined) onOpen?.(next, what);
  };
  /** Leaves the open znode only if the write has removed it. Its row in the plan may have been unticked. */
  const follow = async (next: (around: string, gone: string) => string): Promise<void> => {
    const isGone = open !== undefined && aroundOpen !== undefined && !(await nodeExists(open, null));
    finish(isGone ? next(aroundOpen, open) : undefined);
  };
  // A watch does not report znodes that the dashboard may not read, so list the parent again.
  const show = (createdPath: string): void => {
    if (tree.model.node(createdPath) === undefined) void tree.reload(parentOf(createdPath));
    void tree.reveal(createdPath);
  };
  switch (what) {
    case 'create':
      return (
        <CreateDialog
          parent={path}
          {...{ name, like, onClose }}
          onMade={(createdPath) => {
            show(createdPath);
            finish(createdPath);
          }}
          onAdded={show}
        />
      );
    case 'delete':
      return <DeleteDialog {...scope} onClose={onClose} onGone={() => void follow(parentOf)} />;
    case 'export':
      return <ExportDialog {...scope} onClose={onClose} />;
    case 'import':
      return <ImportDialog path={path} onClose={onClose} onDone={finish} />;
    default:
      return (
        <CopyDialog
          way={what}
          {...scope}
          {...{ foreign, onClose }}
          onDone={(target) =>
            what === 'copy'
              ? finish((foreign ?? aroundOpen) && target)
              : void follow((_, gone) => toAbsolutePath(`${target}/${gone.slice(path.length)}`))
          }
        />
      );
  }
}
