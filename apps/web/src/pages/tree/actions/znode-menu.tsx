import { useNavigate } from '@tanstack/react-router';
import { Ellipsis } from 'lucide-react';
import { useUnlockPrompt } from '../../../shared/guard/unlock-step.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import type { Scope } from '../../../shared/jobs/scope.ts';
import { decodedName, nameOf } from '../../../shared/path.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useRightDisabledReason, useWriteDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { useNode } from '../../../shared/stores/use-node.ts';
import { Button, type ButtonProps } from '../../../shared/ui/controls/button.tsx';
import { copyText } from '../../../shared/ui/output/copy.ts';
import { ContextMenu, type MenuItem, type Submenu } from '../../../shared/ui/overlays/menu.tsx';
import { usePopup } from '../../../shared/ui/overlays/popup.tsx';
import { NO_SEARCH, type TreeSearch } from '../../../shared/url/tree-search.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useNodeTexts } from '../en.ts';
import { useCopyValueItem } from '../node/value/copy-item.ts';
import { useSelection } from '../selection/selected.ts';
import {
  countOf,
  EMPTY_SELECTION,
  isInCharge,
  type Selection,
  scopeOfSelection,
  scopeOfZnode,
} from '../selection/selection.ts';
import { useSelectionCount } from '../selection/use-selection-count.ts';
import { factsOf } from '../sheet/sheet-row.ts';
import { useExpandItems } from '../use-expand-items.ts';
import { useBookmarkItem } from '../workbench/bookmark-menu.tsx';
import { type NodeAction, type OpenMenu, pendingAction } from './pending-action.ts';
import { useCopyPaths } from './use-action-keys.ts';

const KEYS: Partial<Record<NodeAction, string>> = { create: 'Insert', rename: 'F2', delete: 'Del' };

interface MenuButtonProps extends ButtonProps {
  readonly label: string;
  /** The znode on which the menu acts unless the selection is in charge. Without it, it acts on the selection. */
  readonly path?: string;
}

export function MenuButton({ label, path, ...rest }: MenuButtonProps) {
  const { button, popup } = usePopup('menu');
  const selection = useSelection();
  return (
    <>
      <Button aria-label={label} title={label} {...rest} {...button}>
        <Ellipsis size={15} />
      </Button>
      {popup && (
        <ZnodeMenu
          {...popup}
          path={path ?? '/'}
          isOfSelection={path === undefined || isInCharge(selection, path)}
        />
      )}
    </>
  );
}

interface ZnodeMenuProps extends OpenMenu {
  readonly onClose: () => void;
}

/** The menu of a znode or of the selection, wherever it is opened. It leaves out what does not apply. */
export function ZnodeMenu(props: ZnodeMenuProps) {
  const heading = useSelectionCount().label;
  const selection = useSelection();
  if (!props.isOfSelection || selection === EMPTY_SELECTION) return <MenuOfOne {...props} />;
  const n = countOf(selection);
  const [first] = selection.checked.keys();
  if (n === 1 && !selection.all && first !== undefined)
    return <MenuOfOne {...props} path={first} {...{ selection, heading }} />;
  return <MenuOfSeveral {...props} {...{ selection, heading }} />;
}

interface PartProps extends ZnodeMenuProps {
  readonly heading?: string;
}

function MenuOfSeveral({ selection, ...menu }: PartProps & { readonly selection: Selection }) {
  const t = useNodeTexts();
  const itemFor = useDialogItems(scopeOfSelection(selection), false);
  const copyPaths = useCopyPaths();
  const paths = selection.all ? [] : [...selection.checked.keys()];
  const items = grouped<MenuItem>({
    transfer: [itemFor('copy'), itemFor('move'), itemFor('export')],
    other: [
      paths.length > 0 && {
        id: 'path',
        text: t('more.copyPaths'),
        keys: 'Ctrl+C',
        run: () => copyPaths(paths),
      },
    ],
    delete: [itemFor('delete')],
  });
  return <ContextMenu {...menu} label={t('selection.menu')} items={items} />;
}

function MenuOfOne({
  path,
  facts: ofRow,
  selection,
  ...menu
}: PartProps & { readonly selection?: Selection }) {
  const t = useNodeTexts();
  const { data: node, error } = useNode(path);
  const exists = error === null || faultOf(error).code !== 'NONODE';
  const facts = node === undefined ? ofRow : factsOf(node.stat);
  const isMasked = node?.isMasked === true;
  const own = scopeOfZnode(useSelection(), path);
  const itemFor = useDialogItems(selection ? scopeOfSelection(selection) : own, isMasked);
  const copyPaths = useCopyPaths();
  const copyValue = useCopyValueItem(node?.data && !isMasked ? () => bytesOfBase64(node.data) : null);
  const isFolder = exists && facts?.children !== 0;
  const hasValue = (facts?.bytes ?? 0) > 0;
  const takesChildren = exists && !facts?.owner;
  const isMovable = exists && path !== '/';
  // Import and Copy value share one place: a folder needs the first more often, and a key the second.
  const isKey = hasValue && !isFolder;
  const spare = isKey ? takesChildren && itemFor('import') : hasValue && copyValue;
  const rare = useRareItems(path, { exists, isFolder }, spare);
  const items = grouped<MenuItem | Submenu>({
    add: takesChildren ? [itemFor('create'), !isKey && itemFor('import')] : [],
    transfer: exists
      ? [isMovable && itemFor('rename'), itemFor('copy'), isMovable && itemFor('move'), itemFor('export')]
      : [],
    other: [
      { id: 'path', text: t('more.copyPath'), keys: 'Ctrl+C', run: () => copyPaths([path]) },
      isKey && copyValue,
      { id: 'more', text: t('more.more'), items: rare },
    ],
    delete: [isMovable && itemFor('delete')],
  });
  return <ContextMenu {...menu} label={t('more.label')} items={items} />;
}

/** Returns a function that makes the item of a dialog; false if the source has no such action. */
function useDialogItems(scope: Scope, isMasked: boolean): (what: NodeAction) => MenuItem | false {
  const t = useNodeTexts();
  const { path: open } = useTreeParams();
  const paths = scope.paths ?? [scope.path];
  const writeDisabled = useWriteDisabledReason('edit', ...paths);
  const hold = useUnlockPrompt('edit', ...paths);
  const exportDisabled = useRightDisabledReason('export');
  const editDisabled = useRightDisabledReason('edit');
  const revealDisabled = useRightDisabledReason('reveal');
  // A copy would show a masked value in another place.
  const maskDisabled = isMasked ? revealDisabled : null;
  return (what) => {
    const run = (): void => pendingAction.set({ what, scope });
    // Only Delete's key acts on the selection.
    const keys = what === 'delete' || scope.path === open ? KEYS[what] : undefined;
    const item = { id: what, text: t(`more.${what}`), ...(keys && { keys }), run };
    if (what === 'export') return { ...item, disabledReason: exportDisabled };
    if (!sourceHas('writes')) return false;
    // A copy writes only to its target, which may be in another ensemble. The dialog asks to unlock that.
    if (what === 'copy') return { ...item, disabledReason: (exportDisabled && editDisabled) ?? maskDisabled };
    const disabledReason = what === 'move' || what === 'rename' ? maskDisabled : null;
    return hold === null
      ? { ...item, disabledReason: writeDisabled ?? disabledReason }
      : { ...item, disabledReason, run: () => hold(run) };
  };
}

function useRareItems(
  path: string,
  { exists, isFolder }: { readonly exists: boolean; readonly isFolder: boolean },
  spare: MenuItem | false,
): MenuItem[] {
  const t = useNodeTexts();
  const navigate = useNavigate();
  const { go } = useTreeParams();
  const expand = useExpandItems(path);
  const params = { conn: currentEnsemble };
  const isLive = exists && sourceHas('writes');
  const decoded = decodedName(nameOf(path));
  const under = path === '/' ? undefined : path;
  const item = (id: Parameters<typeof t>[0], run: () => unknown): MenuItem => ({ id, text: t(id), run });
  const open = (location: TreeSearch) => () => go({ path, ...location });
  const search = async (): Promise<void> => {
    await go({ ...NO_SEARCH, within: under, pane: 'tree' });
    document.getElementById('tree-search')?.focus();
  };
  return grouped({
    own: [
      path !== '/' &&
        item(decoded === null ? 'more.copyName' : 'more.copyDecoded', () =>
          copyText(decoded ?? nameOf(path), t('more.nameCopied')),
        ),
      spare,
      useBookmarkItem(path),
    ],
    subtree: [
      ...(isFolder ? expand : []),
      isFolder && item('more.search', search),
      isFolder &&
        item('more.sizes', () =>
          navigate({ to: '/c/$conn/search', params, search: { under, view: 'sizes' } }),
        ),
      sourceHas('writes') &&
        item('more.compare', () => navigate({ to: '/c/$conn/compare', params, search: { path } })),
      isLive && isFolder && item('more.cleanup', open({ tab: 'children', cleanup: '1', pane: 'node' })),
    ],
    tabs: isLive
      ? (['watches', 'quota'] as const).map((tab) => item(`tab.${tab}`, open({ tab, pane: 'node' })))
      : [],
  });
}

function grouped<Item extends object>(groups: Readonly<Record<string, readonly (Item | false)[]>>): Item[] {
  return Object.entries(groups).flatMap(([group, items]) =>
    items.flatMap((item) => (item ? [{ ...item, group }] : [])),
  );
}
