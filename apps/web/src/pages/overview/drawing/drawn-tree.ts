import { PAGE_ROWS } from '@vivarium/contract';
import { isWithin, parentOf, pathsFromRoot } from '../../../shared/path.ts';
import { createStore } from '../../../shared/store.ts';
import type { TreeStore } from '../../../shared/stores/tree-store.ts';
import type { Size } from '../../../shared/ui/layout/use-size.ts';
import { type Branch, type BranchSource, canOpen, treeOf } from './branches.ts';
import {
  heightOf,
  keepPlaces,
  LABEL_MIN,
  LINK,
  layOut,
  linkFor,
  type PositionedBranch,
  ROW_MIN,
} from './layout.ts';

/** Limits on what is read without being asked for: lists of children, and the children in them. */
const LISTS_MAX = 60;
const CHILDREN_MAX = 1_000;
/** A znode with more children stays closed, unless it is a card. */
const WIDE = 60;

export interface DrawingPlan {
  readonly size: Size;
  /** Height in rows of the znodes that are drawn as cards, by path. */
  readonly cards: ReadonlyMap<string, number>;
  /** Paths whose ancestors are opened first, such as those of an application's clients. */
  readonly preferred: readonly string[];
  /** Paths that are drawn above their siblings, in this order. So are their ancestors. */
  readonly first?: readonly string[];
}

export interface Drawing {
  readonly placed: readonly PositionedBranch[];
  readonly rows: number;
  /** Number of rows that fill the pane. It stays when the user opens a branch, so that the scale does too. */
  readonly fittedRows: number;
  /** Number of new branches that are left out while the pointer is over the drawing. */
  readonly waiting: number;
}

function fits(tree: Branch, { width, height }: Size): boolean {
  return heightOf(tree) * ROW_MIN <= height && layOut(tree).every(({ x }) => x + LABEL_MIN <= width);
}

const openIds = ({ id, isOpen, children }: Branch): string[] =>
  isOpen ? [id, ...children.flatMap(openIds)] : [];

/** Decides which branches of the Overview's tree are open, has them read, and lays them out. */
export class DrawnTree {
  readonly drawing = createStore<Drawing | null>(null);
  readonly firstDrawn = new Promise<void>((resolve) => this.drawing.subscribe(resolve));
  readonly #store: Pick<TreeStore, 'model' | 'open' | 'reload'>;
  /** Whether a branch is open, by id: as the user chose, and as the room allowed. */
  readonly #chosen = new Map<string, boolean>();
  readonly #fitted = new Map<string, boolean>();
  #plan: DrawingPlan | null = null;
  /** A plan that waits until the pointer has left. */
  #postponed: DrawingPlan | null = null;
  #revealed = '/';
  #shown: Branch | null = null;
  /** Length of the links, px; null until the branches that fit are open. */
  #link: number | null = null;
  #childrenRead = 0;
  #work: Promise<void> = Promise.resolve();

  constructor(store: Pick<TreeStore, 'model' | 'open' | 'reload'>) {
    this.#store = store;
  }

  /** The size of the pane for which it was last laid out. */
  get size(): Size | undefined {
    return this.#plan?.size;
  }

  /** Whether a plan waits for the next `refresh`. */
  get isBehind(): boolean {
    return this.#postponed !== null;
  }

  /** Opens as many branches as fit. Those that are open stay so, unless the pane has another width. */
  async fit(plan: DrawingPlan, isPointedAt = false): Promise<void> {
    this.#postponed = isPointedAt && this.#shown !== null && plan.size === this.#plan?.size ? plan : null;
    if (this.#postponed !== null) return;
    return this.#draw(() => {
      const isResized = plan.size.width !== this.#plan?.size.width;
      for (const path of plan.cards.keys())
        if (!this.#plan?.cards.has(path) && !this.#fitted.get(path)) this.#fitted.delete(path);
      this.#plan = plan;
      const isOverfull = this.#chosen.size === 0 && !fits(this.#tree(), plan.size);
      if (isResized || this.#chosen.size === 0) {
        this.#link = null;
        this.#shown = null;
      }
      if (isResized || isOverfull) this.#fitted.clear();
    });
  }

  /** Draws the changes of the tree. If `isPointedAt`, no branch moves. */
  async refresh(isPointedAt: boolean): Promise<void> {
    if (this.#postponed !== null) await this.fit(this.#postponed, isPointedAt);
    await this.#draw(() => undefined, isPointedAt);
  }

  toggle({ id, isOpen }: Branch): Promise<void> {
    return this.#draw(() => void this.#chosen.set(id, !isOpen));
  }

  retry(path: string): Promise<void> {
    return this.#draw(() => this.#store.reload(path));
  }

  /** Draws a znode that is hidden in a group or in a closed branch. */
  reveal(path: string): Promise<void> {
    return this.#draw(async () => {
      if (this.drawing.get()?.placed.some(({ branch }) => branch.id === path)) return;
      this.#revealed = path;
      for (const step of pathsFromRoot(path).slice(0, -1)) this.#chosen.set(step, true);
      // The stream may not have reported a znode that the user has just created.
      const { model } = this.#store;
      if (!model.has(path) && model.isOpen(parentOf(path))) await this.#store.reload(parentOf(path));
    });
  }

  /** Applies a change after all earlier ones, and publishes the result once its branches are read. */
  #draw(change: () => void | Promise<void>, isPointedAt = false): Promise<void> {
    this.#work = this.#work.then(change).then(async () => {
      if (this.#plan === null) return;
      let tree = await this.#readOpen();
      if (!isPointedAt) tree = await this.#unfold(tree, this.#plan);
      this.#link ??= linkFor(tree, this.#plan.size.width);
      this.#publish(isPointedAt ? this.#tree(this.#shown?.path) : tree, this.#link, isPointedAt);
    });
    return this.#work;
  }

  #publish(current: Branch, link: number, isPointedAt: boolean): void {
    let waiting = 0;
    const count = (n: number): void => {
      waiting += n;
    };
    const tree = keepPlaces(this.#shown ?? current, current, isPointedAt ? count : undefined);
    const before = this.drawing.get();
    if (waiting === before?.waiting && JSON.stringify(tree) === JSON.stringify(this.#shown)) return;
    const retained = this.#chosen.size > 0 && this.#shown !== null ? before : null;
    const rows = heightOf(tree);
    this.#shown = tree;
    this.drawing.set({
      placed: layOut(tree, link, retained?.placed),
      rows,
      fittedRows: retained?.fittedRows ?? rows,
      waiting,
    });
  }

  #tree(from = '/'): Branch {
    const cards = [...(this.#plan?.cards.keys() ?? [])];
    const aboveCards = new Set(['/', ...cards.flatMap((path) => pathsFromRoot(path).slice(0, -1))]);
    const pinned = new Set([...aboveCards, ...cards, ...pathsFromRoot(this.#revealed)]);
    const first = this.#plan?.first ?? [];
    const ranks = new Map(
      first.flatMap((path, rank) => pathsFromRoot(path).map((step) => [step, rank] as const)).reverse(),
    );
    const source: BranchSource = {
      node: (path) => this.#store.model.node(path),
      isOpen: (id) => this.#chosen.get(id) ?? (aboveCards.has(id) || this.#fitted.get(id) === true),
      rowsOf: (path) => this.#plan?.cards.get(path) ?? 1,
      isPinned: (path) => pinned.has(path),
      rankOf: (path) => ranks.get(path) ?? first.length,
    };
    return treeOf(source, from, this.#shown?.path);
  }

  /** Reads the children of open znodes, level by level. Returns the tree with them. */
  async #readOpen(): Promise<Branch> {
    const requested = new Set<string>();
    for (;;) {
      const tree = this.#tree();
      const unloadedIds = openIds(tree).filter((id) => {
        const node = this.#store.model.node(id);
        return node?.names === null && node.fault === null && !requested.has(id);
      });
      if (unloadedIds.length === 0) return tree;
      for (const path of unloadedIds) requested.add(path);
      await Promise.all(unloadedIds.map((path) => this.#store.open(path)));
    }
  }

  /** Decides once for each znode whether it fits when open: cards first, then preferred paths, then by level. */
  async #unfold(from: Branch, { size, preferred }: DrawingPlan): Promise<Branch> {
    const link = this.#link ?? LINK;
    for (let tree = from; ; tree = this.#tree()) {
      const undecided = layOut(tree, link)
        .filter(({ x, width }) => x + width + link + LABEL_MIN <= size.width)
        .map(({ branch }) => branch)
        .filter(
          (each) => each.kind === 'znode' && canOpen(each) && !each.isOpen && !this.#fitted.has(each.id),
        );
      const level = [
        undecided.filter(({ rows }) => rows > 1),
        undecided.filter(({ path }) => preferred.some((each) => isWithin(each, path))),
        undecided,
      ].find(({ length }) => length > 0);
      if (level === undefined) return tree;
      await Promise.all(level.map((branch) => this.#readIfCheap(branch)));
      this.#openFitting(level, size.height / ROW_MIN);
    }
  }

  /** Opens those branches, in their order, with which the tree stays within `rowsMax` or does not grow. */
  #openFitting(level: readonly Branch[], rowsMax: number): void {
    const open = (id: string): void => void this.#fitted.set(id, this.#store.model.isOpen(id));
    // Usually all of them fit, which spares building the tree once for each.
    for (const { id } of level) open(id);
    if (heightOf(this.#tree()) <= rowsMax) return;
    for (const { id } of level) this.#fitted.set(id, false);
    let height = heightOf(this.#tree());
    for (const { id } of level) {
      open(id);
      // A tree of one or two applications shows their first level even if the pane must scroll.
      const isEssential = this.#plan?.cards.has(id) === true && this.#plan.cards.size <= 2;
      const opened = heightOf(this.#tree());
      if (isEssential || opened <= Math.max(height, rowsMax)) height = opened;
      else this.#fitted.set(id, false);
    }
  }

  async #readIfCheap({ path, count, rows }: Branch): Promise<void> {
    const { model } = this.#store;
    const read = this.#childrenRead + Math.min(count, PAGE_ROWS);
    if (model.isOpen(path) || (rows === 1 && count > WIDE)) return;
    if (read > CHILDREN_MAX || model.openPaths().length >= LISTS_MAX) return;
    this.#childrenRead = read;
    await this.#store.open(path);
  }
}
