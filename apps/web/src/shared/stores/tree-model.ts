import type { ChildRow, ChildrenPage, Fault, StatView } from '@vivarium/contract';
import { compareNames, joinPath, nameOf, parentOf } from '../path.ts';
import { isNewerStat } from '../zxid.ts';
import {
  blankNode,
  type ChangeMark,
  type LoadedNode,
  type NoteRow,
  type Row,
  rowOf,
  statOf,
  unlistedOf,
} from './loaded-node.ts';
import { type ZnodeReport, ZnodeStore } from './znodes.ts';

/** Sort order of children: by name, by creation (newest or oldest first), or by last data change (newest first). */
export type ChildrenOrder = 'name' | 'newest' | 'oldest' | 'changed';

/**
 * The loaded part of the znode tree as flat rows. It does no I/O and reads no clock: callers supply pages of children,
 * changes and timestamps. It keeps the structure, and the stats are in a `ZnodeStore`.
 */
export class TreeModel {
  readonly #nodes = new Map<string, LoadedNode>();
  readonly #listeners = new Set<() => void>();
  #rows: readonly Row[] | null = null;
  /** Nodes that changed after `#rows` was computed. Their rows must be rebuilt. */
  readonly #redrawn = new Set<LoadedNode>();
  readonly #marked = new Set<LoadedNode>();
  #isNotifying = false;
  #order: ChildrenOrder = 'name';

  readonly #znodes: ZnodeStore;

  constructor(znodes = new ZnodeStore()) {
    this.#znodes = znodes;
    this.#ensure('/');
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Returns the visible rows; the same array until something changes. */
  rows = (): readonly Row[] => {
    if (this.#rows === null) this.#rows = this.#flatten();
    else if (this.#redrawn.size > 0) this.#rows = this.#patched(this.#rows);
    this.#redrawn.clear();
    return this.#rows;
  };

  openPaths(): string[] {
    return [...this.#nodes.values()].filter((node) => node.open).map((node) => node.path);
  }

  isOpen(path: string): boolean {
    return this.#nodes.get(path)?.open ?? false;
  }

  node(path: string): Readonly<LoadedNode> | undefined {
    return this.#nodes.get(path);
  }

  has(path: string): boolean {
    return this.#nodes.has(path);
  }

  needsPage(path: string): boolean {
    const node = this.#nodes.get(path);
    return node?.open === true && node.names === null && !node.loading;
  }

  /** Whether a znode may be among the children that its parent has not fetched yet. */
  isUnlisted(path: string): boolean {
    const { names = null, more = false } = this.#nodes.get(parentOf(path)) ?? {};
    return path !== '/' && (names === null || (more && !names.includes(nameOf(path))));
  }

  /** Gives an unlisted znode a row below the fetched children of its parent. `found` is null if it does not exist. */
  pin(path: string, row: Pick<ChildRow, 'stat' | 'since'> | null, requestedAt = Infinity): void {
    const name = nameOf(path);
    if (!this.isUnlisted(path)) return;
    if (row !== null) {
      this.#znodes.record([[path, reportOf(row)]], requestedAt);
      this.#place(parentOf(path), { ...row, name }, false, 0);
    }
    this.#ensure(parentOf(path)).pinned = row === null ? null : name;
    this.#changed();
  }

  lastName(path: string): string | undefined {
    return this.#nodes.get(path)?.names?.at(-1);
  }

  get order(): ChildrenOrder {
    return this.#order;
  }

  /** Sets the sort order of children. The rows keep their old order until the caller fetches the children again. */
  setOrder(order: ChildrenOrder): void {
    this.#order = order;
  }

  listed(path: string): number {
    return this.#nodes.get(path)?.names?.length ?? 0;
  }

  open(path: string): void {
    const node = this.#ensure(path);
    if (node.open) return;
    node.open = true;
    this.#changed();
  }

  close(path: string): void {
    const node = this.#nodes.get(path);
    if (node === undefined) return;
    node.open = false;
    this.#changed();
  }

  loading(path: string): void {
    this.#ensure(path).loading = true;
    this.#changed();
  }

  failed(path: string, fault: Fault): void {
    const node = this.#ensure(path);
    node.loading = false;
    node.fault = fault;
    node.faultAversion = statOf(node)?.aversion;
    this.#changed();
  }

  /** Adds a page of children, replacing the loaded names in the range that the page covers. Highlights changed rows. */
  page(page: ChildrenPage, after: string | undefined, nowMs: number, requestedAt = Infinity): void {
    const node = this.#ensure(page.path);
    node.loading = false;
    node.fault = null;
    this.#record(page, nowMs, requestedAt);
    node.isUnread = false;
    const stat = statOf(node);
    node.total = stat && page.stat && isNewerStat(stat, page.stat) ? stat.numChildren : page.total;
    node.since = page.since;
    const before = node.names ?? [];
    const wasListed = node.names !== null;
    const wasWhole = !node.more;
    const names = page.rows.map((row) => row.name);
    if (this.#order !== 'name') {
      this.#placeInOrder(node, page, after, nowMs);
      return;
    }
    if (after !== undefined && before.at(-1) === after) {
      this.#append(node, page, nowMs);
      return;
    }
    const last = page.more ? names.at(-1) : undefined;
    const isBefore = (name: string) => after !== undefined && compareNames(name, after) <= 0;
    const isBehind = (name: string) => last !== undefined && compareNames(name, last) > 0;
    const present = new Set(names);
    for (const name of before) {
      if (!present.has(name) && !isBefore(name) && !isBehind(name)) this.#forget(joinPath(page.path, name));
    }
    const end = before.at(-1);
    const wasVisible = (name: string) =>
      wasListed && (wasWhole || (end !== undefined && compareNames(name, end) <= 0));
    for (const row of page.rows) this.#place(page.path, row, wasVisible(row.name), nowMs);
    const behind = before.filter(isBehind);
    node.names = [...before.filter(isBefore), ...names, ...behind];
    node.kids = null;
    if (behind.length === 0) node.more = page.more;
    this.#changed();
  }

  created(path: string, nowMs: number): void {
    const parent = this.#nodes.get(parentOf(path));
    if (parent?.names === undefined || parent.names === null || path === '/') return;
    const name = nameOf(path);
    const index = this.#placeOf(parent.names, name);
    const isNew = parent.names[index] !== name;
    const isListed = index < parent.names.length || !parent.more;
    if (!isListed && parent.pinned !== name) return;
    if (isListed && isNew) parent.names.splice(index, 0, name);
    const loaded = this.#nodes.get(path);
    const node =
      loaded === undefined || loaded.mark === 'deleted' ? blankNode(path, this.#znodes.entry(path)) : loaded;
    node.isUnread = !node.entry.state?.stat;
    this.#mark(node, 'created', nowMs);
    this.#nodes.set(path, node);
    if (isListed) parent.kids?.splice(index, isNew ? 0 : 1, node);
    this.#changed();
  }

  changed(path: string, nowMs: number): void {
    const node = this.#nodes.get(path);
    if (node === undefined) return;
    this.#mark(node, node.mark === 'created' ? 'created' : 'changed', nowMs);
    this.#redraw(node);
  }

  /** Marks a node as deleted. `settle` removes it later. */
  deleted(path: string, nowMs: number): void {
    const node = this.#nodes.get(path);
    if (node === undefined || path === '/') return;
    this.#mark(node, 'deleted', nowMs);
    this.#redraw(node);
  }

  /** Redraws the znodes whose state has changed in the store. */
  refresh(paths: Iterable<string> = this.#nodes.keys()): void {
    for (const path of paths) {
      const node = this.#nodes.get(path);
      const { stat, isDenied } = node?.entry.state ?? {};
      if (node === undefined || !(stat || isDenied)) continue;
      const total = stat?.numChildren ?? node.total;
      const isDrawn = !node.isUnread && node.row?.stat === stat;
      const isListedAnew = node.open && (node.names === null || (node.more && total !== node.total));
      node.isUnread = false;
      node.total = total;
      if (isListedAnew) this.#changed();
      else if (!isDrawn) this.#redraw(node);
    }
  }

  /** Whether `stat` shows that the listed children of a znode are outdated. */
  isMiscounted(path: string, stat: StatView): boolean {
    const node = this.#nodes.get(path);
    if (!node?.names || node.loading || node.more || node.fault !== null) return false;
    return this.#kidsOf(node).filter(({ mark }) => mark !== 'deleted').length !== stat.numChildren;
  }

  /** Clears expired change highlights. Returns when the next one expires; null if none are left. */
  settle(nowMs: number, flashMs: number, strikeMs: number): number | null {
    let next: number | null = null;
    for (const node of [...this.#marked]) {
      // Forget the highlight if this node object is no longer in the tree. Its path may now belong to a new znode.
      if (this.#nodes.get(node.path) !== node) {
        this.#marked.delete(node);
        continue;
      }
      const endsAtMs = node.markedAtMs + (node.mark === 'deleted' ? strikeMs : flashMs);
      if (endsAtMs > nowMs) {
        next = next === null ? endsAtMs : Math.min(next, endsAtMs);
        continue;
      }
      this.#marked.delete(node);
      if (node.mark === 'deleted') {
        this.#remove(node.path);
        this.#changed();
      } else {
        node.mark = null;
        this.#redraw(node);
      }
    }
    return next;
  }

  #ensure(path: string): LoadedNode {
    let node = this.#nodes.get(path);
    if (node === undefined) {
      node = blankNode(path, this.#znodes.entry(path));
      this.#nodes.set(path, node);
    }
    return node;
  }

  /** Passes the stats of a page to the store, and highlights the rows whose value has changed. */
  #record(page: ChildrenPage, nowMs: number, requestedAt: number): void {
    const reports = page.rows.map((row) => [joinPath(page.path, row.name), reportOf(row)] as const);
    const nodes = this.#order === 'name' ? reports.flatMap(([path]) => this.#nodes.get(path) ?? []) : [];
    const before = nodes.map((node) => statOf(node)?.mzxid);
    this.#znodes.record([[page.path, reportOf(page)], ...reports], requestedAt);
    for (const [index, node] of nodes.entries()) {
      const mzxid = statOf(node)?.mzxid;
      if (mzxid && before[index] && mzxid !== before[index]) this.#mark(node, 'changed', nowMs);
    }
  }

  #place(parent: string, row: ChildRow, hasChanged: boolean, nowMs: number): LoadedNode {
    const path = joinPath(parent, row.name);
    const loaded = this.#nodes.get(path);
    const node = loaded ?? blankNode(path, this.#znodes.entry(path));
    if (hasChanged && loaded === undefined) this.#mark(node, 'created', nowMs);
    if (node.mark === 'deleted' && row.stat !== null) {
      node.mark = null;
      this.#marked.delete(node);
    }
    node.isUnread = false;
    node.since = row.since;
    this.#nodes.set(path, node);
    return node;
  }

  #remove(path: string): void {
    const parent = this.#nodes.get(parentOf(path));
    if (parent?.names) {
      const index = this.#placeOf(parent.names, nameOf(path));
      if (parent.names[index] === nameOf(path)) {
        parent.names.splice(index, 1);
        parent.kids?.splice(index, 1);
      }
    }
    this.#forget(path);
  }

  #forget(path: string): void {
    const node = this.#nodes.get(path);
    const names = node?.names ?? [];
    if (node !== undefined) this.#marked.delete(node);
    this.#nodes.delete(path);
    for (const name of names) this.#forget(joinPath(path, name));
  }

  /** Appends a page of children without iterating over the names already loaded, of which there may be 100,000. */
  #append(node: LoadedNode, page: ChildrenPage, nowMs: number): void {
    const wasWhole = !node.more;
    node.names ??= [];
    for (const row of page.rows) {
      const child = this.#place(page.path, row, wasWhole, nowMs);
      node.names.push(row.name);
      node.kids?.push(child);
    }
    node.more = page.more;
    this.#changed();
  }

  #kidsOf(node: LoadedNode): readonly LoadedNode[] {
    if (node.kids !== null) return node.kids;
    node.kids = (node.names ?? []).map((name) => this.#ensure(joinPath(node.path, name)));
    return node.kids;
  }

  /** Appends a page of children that is sorted by time. The first page replaces the children loaded so far. */
  #placeInOrder(node: LoadedNode, page: ChildrenPage, after: string | undefined, nowMs: number): void {
    const before = node.names ?? [];
    const listed = new Set(after === undefined ? [] : before);
    const added = page.rows.filter(({ name }) => !listed.has(name));
    for (const row of page.rows) this.#place(page.path, row, false, nowMs);
    node.names = [...(after === undefined ? [] : before), ...added.map(({ name }) => name)];
    node.kids = null;
    node.more = page.more;
    this.#changed();
  }

  /**
   * Returns the index of a name, or the index at which to insert it. When sorting by time, a new node is inserted at
   * the top, or at the bottom if the order is oldest first. This keeps the rows under the pointer from moving.
   */
  #placeOf(names: readonly string[], name: string): number {
    if (this.#order === 'name') return lowerBound(names, name);
    const index = names.indexOf(name);
    return index >= 0 ? index : this.#order === 'oldest' ? names.length : 0;
  }

  #mark(node: LoadedNode, kind: ChangeMark, nowMs: number): void {
    node.mark = kind;
    node.markedAtMs = nowMs;
    this.#marked.add(node);
  }

  /** Marks the row of a single node as changed. */
  #redraw(node: LoadedNode): void {
    this.#redrawn.add(node);
    this.#emit();
  }

  #changed(): void {
    this.#rows = null;
    this.#emit();
  }

  /** Notifies listeners in a microtask, so that all changes from one server message cause a single notification. */
  #emit(): void {
    if (this.#isNotifying) return;
    this.#isNotifying = true;
    queueMicrotask(() => {
      this.#isNotifying = false;
      for (const listener of this.#listeners) listener();
    });
  }

  /** Returns a copy of the rows with only the changed ones rebuilt. There can be up to 100,000 rows. */
  #patched(before: readonly Row[]): Row[] {
    const rows = [...before];
    for (const node of this.#redrawn) {
      const row = rows[node.at];
      if (row?.kind === 'node' && row.path === node.path)
        rows[node.at] = rowOf(node, row.depth, row.position, row.setSize);
    }
    return rows;
  }

  #flatten(): Row[] {
    const rows: Row[] = [];
    const root = this.#nodes.get('/');
    if (root !== undefined) this.#flattenInto(rows, root, 0, 1, 1);
    return rows;
  }

  #flattenInto(rows: Row[], node: LoadedNode, depth: number, position: number, setSize: number): void {
    node.at = rows.push(rowOf(node, depth, position, setSize)) - 1;
    if (!node.open) return;
    const note = (kind: NoteRow['kind'], left: number): void => {
      rows.push({ kind, path: node.path, depth: depth + 1, left, fault: node.fault });
    };
    if (node.fault !== null) note('fault', 0);
    else if (node.names === null && statOf(node)?.numChildren !== 0)
      note('loading', statOf(node)?.numChildren ?? 0);
    const count = this.#kidsOf(node).length + unlistedOf(node);
    let at = 0;
    for (const child of this.#kidsOf(node)) {
      at += 1;
      this.#flattenInto(rows, child, depth + 1, at, count);
    }
    if (!node.more) return;
    const isPinned = node.pinned !== null && node.names?.includes(node.pinned) === false;
    const pinned = isPinned ? this.#nodes.get(joinPath(node.path, node.pinned ?? '')) : undefined;
    const left = count - at - (pinned === undefined ? 0 : 1);
    if (left > 0 || pinned === undefined) note('more', left);
    if (pinned !== undefined) this.#flattenInto(rows, pinned, depth + 1, 0, count);
  }
}

function reportOf({ stat }: Pick<ChildRow, 'stat'>): ZnodeReport {
  return stat === null ? { stat, isDenied: true } : { stat };
}

function lowerBound(names: readonly string[], name: string): number {
  let low = 0;
  let high = names.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compareNames(names[middle] ?? '', name) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
