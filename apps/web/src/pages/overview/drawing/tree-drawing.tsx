import { useNavigate } from '@tanstack/react-router';
import type { OutlineView } from '@vivarium/contract';
import { type KeyboardEvent, memo, type ReactNode, useEffect, useState } from 'react';
import { readable } from '../../../shared/path.ts';
import { useStore } from '../../../shared/store.ts';
import { useSize } from '../../../shared/ui/use-size.ts';
import { here } from '../../../shared/wire/address.ts';
import { useOverviewTexts } from '../en.ts';
import type { Trouble } from '../trouble.ts';
import { BranchLabel, CardLabel } from './branch-label.tsx';
import { type Branch, canOpen, standsFor } from './branches.ts';
import type { Card } from './cards.ts';
import css from './drawing.module.css';
import { DrawingKey } from './drawing-key.tsx';
import type { Drawing, DrawnTree } from './drawn-tree.ts';
import { LABEL_MIN, type Placed, ROW_MIN } from './layout.ts';
import { useDrawnTree } from './use-drawn-tree.ts';

/** Rows are stretched up to this height to fill the pane, px. */
const ROW_MAX = 56;

interface TreeDrawingProps {
  readonly outline: OutlineView;
  readonly cards: ReadonlyMap<string, Card>;
  readonly troubles: readonly Trouble[];
  /** Paths at which the clients of applications are registered. */
  readonly clients: readonly string[];
  readonly selected: string | null;
  readonly isFrozen: boolean;
  /** Shown while the tree is frozen and could not be read before. */
  readonly fallback: ReactNode;
  readonly onSelect: (path: string) => void;
}

/** Draws the znodes from left to right, with as many open branches as fit the pane. */
export function TreeDrawing(props: TreeDrawingProps) {
  const { outline, cards, troubles, clients, selected, isFrozen, fallback } = props;
  const ct = useOverviewTexts();
  const [box, size] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const [tree, lit, asOfMs] = useDrawnTree(box, outline);
  const drawing = useStore(tree.drawing, (now) => now);
  const heights = [...cards].map(([path, { rows }]) => [path, rows] as const);
  // biome-ignore lint/correctness/useExhaustiveDependencies: other texts, clients or findings must not move branches.
  useEffect(() => {
    const preferred = [...troubles.map(({ path }) => path), ...clients];
    const isPointedAt = box.current?.matches(':hover');
    if (size.width > 0) void tree.fit({ size, cards: new Map(heights), preferred }, isPointedAt);
  }, [tree, size, heights.join()]);
  useEffect(() => {
    if (selected !== null) void tree.reveal(selected);
  }, [tree, selected]);
  const hasZnodes = drawing?.placed.some(({ depth, branch }) => depth > 0 && branch.kind !== 'failed');
  const shownSize = size.width > 0 ? size : (tree.size ?? size);
  const isUnread = isFrozen && !hasZnodes;
  return (
    <>
      <div ref={box} className={css.box} data-frozen={isFrozen}>
        {isUnread ? (
          fallback
        ) : drawing === null ? (
          <p className="faint">{ct('reading')}</p>
        ) : (
          <Branches
            {...props}
            {...shownSize}
            tree={tree}
            drawing={drawing}
            lit={new Set(isFrozen ? [] : lit)}
          />
        )}
      </div>
      {isUnread ? null : <DrawingKey selected={selected} asOfMs={asOfMs} waiting={drawing?.waiting ?? 0} />}
    </>
  );
}

interface BranchesProps extends TreeDrawingProps {
  readonly tree: DrawnTree;
  readonly drawing: Drawing;
  readonly lit: ReadonlySet<string>;
  readonly width: number;
  readonly height: number;
}

function Branches({ tree, drawing, cards, troubles, lit, selected, width, height, onSelect }: BranchesProps) {
  const ct = useOverviewTexts();
  const navigate = useNavigate();
  const [focused, setFocused] = useState(selected);
  const { placed, rows, fittedRows } = drawing;
  const rowPx = Math.min(ROW_MAX, Math.max(ROW_MIN, Math.floor(height / fittedRows)));
  const marginTop = Math.max(0, Math.floor((height - fittedRows * rowPx) / 2));
  const tabStop = placed.find(({ branch }) => branch.id === focused) ?? placed[0];
  const inTree = ({ path }: Branch) =>
    void navigate({ to: '/c/$conn/tree', params: { conn: here }, search: { path } });
  const press = (branch: Branch): void => {
    if (branch.kind === 'failed') void tree.retry(branch.path);
    else if (canOpen(branch) && !cards.get(branch.id)?.isClosed) {
      onSelect(branch.path);
      void tree.toggle(branch);
    } else inTree(branch);
  };
  const onKey = (event: KeyboardEvent, at: number, { branch }: Placed): void => {
    const action = actionOfKey(event, placed, at);
    if (action === null) return;
    event.preventDefault();
    if (action === 'press') press(branch);
    else if (action === 'visit') inTree(branch);
    else event.currentTarget.parentElement?.querySelectorAll<HTMLElement>('[role=treeitem]')[action]?.focus();
  };
  return (
    <div
      role="tree"
      data-drawing
      aria-label={ct('drawing')}
      className={css.tree}
      style={{ height: rows * rowPx, marginTop }}
    >
      {placed.flatMap((place, at) => {
        const { branch, x, row, depth } = place;
        const card = branch.rows > 1 ? cards.get(branch.id) : undefined;
        const trouble = troubles.find(({ path }) => standsFor(branch, path));
        const isJustOpened = placed[at - 1] === place.parent && place.parent?.branch.id === selected;
        const isFixed = card !== undefined || branch.children.length > 0;
        const room = width - x >= LABEL_MIN ? width - x : 3 * LABEL_MIN;
        return [
          <Stem key={`stem ${branch.id}`} place={place} rowPx={rowPx} isLit={lit.has(branch.id)} />,
          <div
            key={branch.id}
            ref={branch.id === selected || isJustOpened ? scrollTo : undefined}
            role="treeitem"
            aria-level={depth + 1}
            aria-expanded={canOpen(branch) ? branch.isOpen : undefined}
            aria-selected={branch.id === selected}
            tabIndex={place === tabStop ? 0 : -1}
            title={readable(branch.path) + (branch.isEphemeral ? `\n${ct('key.ephemeral')}` : '')}
            className={card === undefined ? css.label : css.card}
            style={{
              left: x,
              top: Math.round(row * rowPx),
              ...(isFixed ? { width: place.width } : { maxWidth: room }),
            }}
            data-id={branch.id}
            data-lit={lit.has(branch.id)}
            data-tone={(card?.trouble ?? trouble)?.tone}
            onFocus={() => setFocused(branch.id)}
            onClick={() => press(branch)}
            onKeyDown={(event) => onKey(event, at, place)}
          >
            {card === undefined ? (
              <BranchLabel branch={branch} isTroubled={trouble !== undefined} />
            ) : (
              <CardLabel branch={branch} card={card} />
            )}
          </div>,
        ];
      })}
    </div>
  );
}

/** Returns what a key does on the branch at an index. A number is the index of the branch that gets the focus. */
function actionOfKey(
  event: KeyboardEvent,
  placed: readonly Placed[],
  at: number,
): 'press' | 'visit' | number | null {
  if (event.altKey || event.ctrlKey || event.metaKey) return null;
  const { branch, parent } = placed[at] as Placed;
  const isExpanded = canOpen(branch) ? branch.isOpen : null;
  const actions: Record<string, 'press' | 'visit' | number> = {
    ArrowDown: at + 1,
    ArrowUp: at - 1,
    ArrowRight: isExpanded === false ? 'press' : at + Number(isExpanded),
    ArrowLeft: isExpanded ? 'press' : parent === null ? at : placed.indexOf(parent),
    Home: 0,
    End: placed.length - 1,
    Enter: branch.kind === 'failed' ? 'press' : 'visit',
    ' ': 'press',
  };
  return actions[event.key] ?? null;
}

function scrollTo(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

/** The curve from a branch to its parent. Each has its own element, so that a change repaints little. */
const Stem = memo(function Stem({
  place,
  rowPx,
  isLit,
}: {
  readonly place: Placed;
  readonly rowPx: number;
  readonly isLit: boolean;
}) {
  if (place.parent === null) return null;
  const left = place.parent.x + place.parent.width;
  const across = place.x - left;
  const top = Math.round(place.parent.row * rowPx);
  const down = Math.round(place.row * rowPx) - top;
  return (
    <svg className={css.stem} style={{ left, top }} data-lit={isLit} aria-hidden="true">
      <path d={`M0 0C${0.7 * across} 0 ${0.2 * across} ${down} ${across} ${down}`} />
    </svg>
  );
});
