import { ownerKind } from '../../shared/owner-kind.ts';
import { displayPath, parentOf } from '../../shared/path.ts';
import type { NodeRow, Row } from '../../shared/stores/loaded-node.ts';
import type { PopupPosition } from '../../shared/ui/popup.tsx';

/** Actions that have the same shortcut in the tree and in tables. */
export type KeyAction = 'create' | 'delete' | 'copy' | 'rename' | 'undo';

/** Actions on a node of the tree. `pick` is a click on its row, which on phones opens the node pane; `press` begins it. */
type TreeCommand = KeyAction | 'press' | 'pick' | 'open' | 'close' | 'edit' | 'more' | 'untick';

/** Selects a row by its check box or with Ctrl, a range with Shift, or all rows like it. */
export interface CheckAction {
  readonly act: 'tick';
  readonly by: 'box' | 'ctrl' | 'range' | 'all';
  readonly path: string;
}

/** Result of a key press, which the component carries out. */
export type TreeAct =
  | { readonly act: 'go'; readonly path: string; readonly isRange?: true }
  | CheckAction
  | { readonly act: TreeCommand; readonly path: string }
  | { readonly act: 'actions'; readonly path: string; readonly at?: PopupPosition }
  | { readonly act: 'openSiblings'; readonly paths: readonly string[] }
  | { readonly act: 'filter' };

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
  ['ctrl z', 'undo'],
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
export function treeAct(rows: readonly Row[], cursor: string, press: KeyPress): TreeAct | null {
  const nodes = rows.filter((row) => row.kind === 'node');
  const at = nodes.findIndex((row) => row.path === cursor);
  const row = nodes[at];
  const act = actionOfKey(press);
  // These keys need no row: the open znode may be hidden by a search, or in a closed folder.
  if (act === 'undo' || (press.hasCheckboxes && (act === 'delete' || act === 'copy')))
    return { act, path: cursor };
  if (press.hasCheckboxes && press.key === 'Escape') return { act: 'untick', path: cursor };
  if (press.ctrl && press.key.toLowerCase() === 'a') return { act: 'tick', by: 'all', path: cursor };
  if (press.key === '/' && !press.ctrl) return { act: 'filter' };
  if (row === undefined) {
    const first = nodes.find(({ hit }) => hit !== null);
    return first && /^(Arrow|Page|Home|End)/.test(press.key) ? { act: 'go', path: first.path } : null;
  }
  if (act !== undefined) return appliesTo(act, row) ? { act, path: cursor } : null;
  if (press.ctrl) return null;
  if (press.typed === ' ') return { act: 'tick', by: 'box', path: cursor };
  return moveAct(nodes, at, row, press) ?? commandAct(nodes, row, press) ?? jumpAct(nodes, at, press);
}

function appliesTo(action: KeyAction, { path, stat }: NodeRow): boolean {
  if (action === 'create') return stat === null || ownerKind(stat.ephemeralOwner) !== 'session';
  return action === 'copy' || path !== '/';
}

function moveAct(nodes: readonly NodeRow[], at: number, row: NodeRow, press: KeyPress): TreeAct | null {
  const to = (index: number): TreeAct | null => {
    const target = nodes[Math.min(nodes.length - 1, Math.max(0, index))];
    return target ? { act: 'go', path: target.path, ...(press.shift && { isRange: true }) } : null;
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
      return row.open ? to(at + 1) : { act: 'open', path: row.path };
    case 'ArrowLeft':
      if (row.open && row.path !== '/') return { act: 'close', path: row.path };
      return { act: 'go', path: parentOf(row.path) };
    default:
      return null;
  }
}

function commandAct(nodes: readonly NodeRow[], row: NodeRow, press: KeyPress): TreeAct | null {
  switch (press.key) {
    case 'Enter':
      return { act: 'edit', path: row.path };
    case 'ContextMenu':
      return { act: 'actions', path: row.path };
    case 'F10':
      return press.shift ? { act: 'actions', path: row.path } : null;
    case '*': {
      const parent = parentOf(row.path);
      const siblings = nodes.filter((node) => parentOf(node.path) === parent && node.path !== '/');
      const closed = siblings.filter((node) => !node.open && (node.stat?.numChildren ?? 0) > 0);
      return { act: 'openSiblings', paths: closed.slice(0, SIBLINGS_MAX).map((node) => node.path) };
    }
    default:
      return null;
  }
}

function jumpAct(nodes: readonly NodeRow[], at: number, press: KeyPress): TreeAct | null {
  if (press.key.length !== 1 || press.typed === '') return null;
  const text = press.typed.toLowerCase();
  // For the first letter, search from the next row. For further letters, the current row may still match.
  const from = press.typed.length === 1 ? at + 1 : at;
  for (let step = 0; step < nodes.length; step += 1) {
    const node = nodes[(from + step) % nodes.length];
    if (node && displayPath(node.name).toLowerCase().startsWith(text)) return { act: 'go', path: node.path };
  }
  return null;
}
