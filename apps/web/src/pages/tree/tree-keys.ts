import { ownerKind } from '../../shared/owner-kind.ts';
import { displayPath, parentOf } from '../../shared/path.ts';
import type { NodeRow, Row } from '../../shared/stores/loaded-node.ts';
import type { PopupPosition } from '../../shared/ui/overlays/popup.tsx';

/** Actions that have the same shortcut in the tree and in tables. */
export type KeyAction = 'create' | 'delete' | 'copy' | 'rename';

/** Actions on a node of the tree. `pick` is a click on its row, which on phones opens the node pane; `press` begins it. */
type TreeCommand = KeyAction | 'press' | 'pick' | 'open' | 'close' | 'edit' | 'more' | 'untick';

/** Selects a row by its check box or with Ctrl, a range with Shift, or all rows like it. */
export interface CheckAction {
  readonly type: 'tick';
  readonly by: 'box' | 'ctrl' | 'range' | 'all';
  readonly path: string;
}

/** Result of a key press, which the component carries out. */
export type TreeAction =
  | { readonly type: 'go'; readonly path: string; readonly isRange?: true }
  | CheckAction
  | { readonly type: TreeCommand; readonly path: string }
  | { readonly type: 'actions'; readonly path: string; readonly at?: PopupPosition }
  | { readonly type: 'openSiblings'; readonly paths: readonly string[] }
  | { readonly type: 'filter' };

export interface KeyPress {
  readonly key: string;
  readonly ctrl: boolean;
  readonly shift?: boolean;
  /** Type-ahead text for finding a znode by name: the letters typed at most 1 s apart, including this key. */
  readonly typed: string;
  /** Whether znodes are selected. Del then deletes those. */
  readonly hasCheckboxes?: boolean;
  readonly pageRows: number;
}

const SIBLINGS_MAX = 50;
const ACTIONS = new Map<string, KeyAction>([
  ['ctrl c', 'copy'],
  ['insert', 'create'],
  ['f2', 'rename'],
  ['delete', 'delete'],
]);

export function actionOfKey({
  key,
  ctrl,
  shift,
}: Pick<KeyPress, 'key' | 'ctrl' | 'shift'>): KeyAction | undefined {
  return ctrl && shift ? undefined : ACTIONS.get(`${ctrl ? 'ctrl ' : ''}${key.toLowerCase()}`);
}

/** Handles the keyboard like a file tree. Returns null for keys that it does not use. */
export function treeAction(rows: readonly Row[], cursor: string, press: KeyPress): TreeAction | null {
  const nodes = rows.filter((row) => row.kind === 'node');
  const index = nodes.findIndex((row) => row.path === cursor);
  const row = nodes[index];
  const action = actionOfKey(press);
  // These keys need no row: the open znode may be hidden by a search, or in a closed folder.
  if (press.hasCheckboxes && (action === 'delete' || action === 'copy'))
    return { type: action, path: cursor };
  if (press.hasCheckboxes && press.key === 'Escape') return { type: 'untick', path: cursor };
  if (press.ctrl && press.key.toLowerCase() === 'a') return { type: 'tick', by: 'all', path: cursor };
  if (press.key === '/' && !press.ctrl) return { type: 'filter' };
  if (row === undefined) {
    const first = nodes.find(({ hit }) => hit !== null);
    return first && /^(Arrow|Page|Home|End)/.test(press.key) ? { type: 'go', path: first.path } : null;
  }
  if (action !== undefined) return appliesTo(action, row) ? { type: action, path: cursor } : null;
  if (press.ctrl) return null;
  if (press.typed === ' ') return { type: 'tick', by: 'box', path: cursor };
  return (
    moveAction(nodes, index, row, press) ??
    commandAction(nodes, row, press) ??
    jumpAction(nodes, index, press)
  );
}

function appliesTo(action: KeyAction, { path, stat }: NodeRow): boolean {
  if (action === 'create') return stat === null || ownerKind(stat.ephemeralOwner) !== 'session';
  return action === 'copy' || path !== '/';
}

function moveAction(nodes: readonly NodeRow[], at: number, row: NodeRow, press: KeyPress): TreeAction | null {
  const to = (index: number): TreeAction | null => {
    const target = nodes[Math.min(nodes.length - 1, Math.max(0, index))];
    return target ? { type: 'go', path: target.path, ...(press.shift && { isRange: true }) } : null;
  };
  switch (press.key) {
    case 'ArrowDown':
      return to(at + 1);
    case 'ArrowUp':
      return to(at - 1);
    case 'PageDown':
      return to(at + press.pageRows);
    case 'PageUp':
      return to(at - press.pageRows);
    case 'Home':
      return to(0);
    case 'End':
      return to(nodes.length - 1);
    case 'ArrowRight':
      return row.open ? to(at + 1) : { type: 'open', path: row.path };
    case 'ArrowLeft':
      if (row.open && row.path !== '/') return { type: 'close', path: row.path };
      return { type: 'go', path: parentOf(row.path) };
    default:
      return null;
  }
}

function commandAction(nodes: readonly NodeRow[], row: NodeRow, press: KeyPress): TreeAction | null {
  switch (press.key) {
    case 'Enter':
      return { type: 'edit', path: row.path };
    case 'ContextMenu':
      return { type: 'actions', path: row.path };
    case 'F10':
      return press.shift ? { type: 'actions', path: row.path } : null;
    case '*': {
      const parent = parentOf(row.path);
      const siblings = nodes.filter((node) => parentOf(node.path) === parent && node.path !== '/');
      const closed = siblings.filter((node) => !node.open && (node.stat?.numChildren ?? 0) > 0);
      return { type: 'openSiblings', paths: closed.slice(0, SIBLINGS_MAX).map((node) => node.path) };
    }
    default:
      return null;
  }
}

function jumpAction(nodes: readonly NodeRow[], at: number, press: KeyPress): TreeAction | null {
  if (press.key.length !== 1 || press.typed === '') return null;
  const text = press.typed.toLowerCase();
  // For the first letter, search from the next row. For further letters, the current row may still match.
  const from = press.typed.length === 1 ? at + 1 : at;
  for (let step = 0; step < nodes.length; step += 1) {
    const node = nodes[(from + step) % nodes.length];
    if (node && displayPath(node.name).toLowerCase().startsWith(text)) return { type: 'go', path: node.path };
  }
  return null;
}
