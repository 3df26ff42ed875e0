import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { OutlineView } from '@vivarium/contract';
import { type KeyboardEvent, type ReactNode, type SyntheticEvent, useEffect, useState } from 'react';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { useStore } from '../../../shared/store.ts';
import { useSize } from '../../../shared/ui/layout/use-size.ts';
import { useOverviewTexts } from '../en.ts';
import { type TreeProblem, worstFirst } from '../tree-problem.ts';
import { BranchItem, Stem } from './branch-item.tsx';
import { type Branch, canOpen, standsFor } from './branches.ts';
import type { Card } from './cards.ts';
import css from './drawing.module.css';
import { DrawingKey } from './drawing-key.tsx';
import type { Drawing, DrawnTree } from './drawn-tree.ts';
import { LABEL_MIN, type PositionedBranch, ROW_MIN } from './layout.ts';
import { wasDrawn } from './live-drawing.ts';
import { useDrawnTree } from './use-drawn-tree.ts';

/** Rows are stretched up to this height to fill the pane, px. */
const ROW_MAX = 56;

interface TreeDrawingProps {
  readonly outline: OutlineView;
  readonly cards: ReadonlyMap<string, Card>;
  readonly troubles: readonly TreeProblem[];
  /** Paths at which the clients of applications are registered. */
  readonly clients: readonly string[];
  readonly selected: string | null;
  readonly isFrozen: boolean;
  /** Shown while the tree is frozen and could not be read before. */
  readonly fallback: ReactNode;
  /** Returns the note about an old tree. `isCaughtUp`: the drawing has every change that Vivarium has seen. */
  readonly renderAge?: (isCaughtUp: boolean) => ReactNode;
  readonly onSelect: (path: string) => void;
}

/** Draws the znodes from left to right, with as many open branches as fit the pane. */
export function TreeDrawing(props: TreeDrawingProps) {
  const { outline, cards, troubles, clients, selected, isFrozen, fallback } = props;
  const t = useOverviewTexts();
  const queries = useQueryClient();
  // A kept drawing is painted before it is fitted again.
  const [isUrgent] = useState(() => !wasDrawn(queries));
  const [box, size] = useSize<HTMLDivElement>({ width: 0, height: 0 }, { isUrgent });
  const [tree, lit, asOfMs] = useDrawnTree(box, outline);
  const drawing = useStore(tree.drawing, (state) => state);
  const heights = [...cards].map(([path, { rows }]) => [path, rows] as const);
  const first = worstFirst([...cards], ([, card]) => card)
    .filter(([, card]) => card.trouble ?? card.ids)
    .map(([path]) => path);
  // biome-ignore lint/correctness/useExhaustiveDependencies: other texts or clients must not move branches.
  useEffect(() => {
    const preferred = [...troubles.map(({ path }) => path), ...clients];
    const isPointedAt = box.current?.matches(':hover');
    if (size.width > 0) void tree.fit({ size, cards: new Map(heights), preferred, first }, isPointedAt);
  }, [tree, size, heights.join(), first.join()]);
  useEffect(() => {
    if (selected !== null) void tree.reveal(selected);
  }, [tree, selected]);
  const hasZnodes = drawing?.placed.some(({ depth, branch }) => depth > 0 && branch.kind !== 'failed');
  const shownSize = size.width > 0 ? size : (tree.size ?? size);
  const isUnread = isFrozen && !hasZnodes;
  const hasFailed = drawing?.placed.some(({ branch }) => branch.kind === 'failed');
  return (
    <>
      {props.renderAge?.(hasZnodes === true && !hasFailed && asOfMs === null)}
      <div ref={box} className={css.box} data-frozen={isFrozen}>
        {isUnread ? (
          fallback
        ) : drawing === null ? (
          <p className="faint">{t('reading')}</p>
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
  const t = useOverviewTexts();
  const navigate = useNavigate();
  const [focused, setFocused] = useState(selected);
  const { placed, rows, fittedRows } = drawing;
  const rowPx = Math.min(ROW_MAX, Math.max(ROW_MIN, Math.floor(height / fittedRows)));
  const marginTop = Math.max(0, Math.floor((height - fittedRows * rowPx) / 2));
  const tabStop = placed.find(({ branch }) => branch.id === focused) ?? placed[0];
  // Without a selection, scroll to the application with the worst problem.
  const failing =
    selected === null
      ? placed.find(
          ({ branch }) => troubles[0] !== undefined && cards.get(branch.id)?.trouble === troubles[0],
        )
      : undefined;
  const inTree = ({ path }: Branch) =>
    void navigate({ to: '/c/$conn/tree', params: { conn: currentEnsemble }, search: { path } });
  const press = (branch: Branch): void => {
    if (branch.kind === 'failed') void tree.retry(branch.path);
    else if (canOpen(branch) && !cards.get(branch.id)?.isClosed) {
      onSelect(branch.path);
      void tree.toggle(branch);
    } else inTree(branch);
  };
  const targetOf = ({ target }: SyntheticEvent): PositionedBranch | undefined => {
    const id = (target as Element).closest('[role=treeitem]')?.getAttribute('data-id');
    return placed.find(({ branch }) => branch.id === id);
  };
  const onClick = (event: SyntheticEvent): void => {
    const target = targetOf(event);
    if (target !== undefined) press(target.branch);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const target = targetOf(event);
    if (target === undefined) return;
    const { branch } = target;
    const action = actionOfKey(event, placed, placed.indexOf(target));
    if (action === null) return;
    event.preventDefault();
    if (action === 'press') press(branch);
    else if (action === 'visit') inTree(branch);
    else event.currentTarget.querySelectorAll<HTMLElement>('[role=treeitem]')[action]?.focus();
  };
  return (
    <div
      role="tree"
      data-drawing
      aria-label={t('drawing')}
      className={css.tree}
      style={{ height: rows * rowPx, marginTop }}
      onFocus={(event) => setFocused(targetOf(event)?.branch.id ?? null)}
      onClick={onClick}
      onKeyDown={onKeyDown}
    >
      {placed.flatMap((target, index) => {
        const { branch, x, row, depth, parent } = target;
        const card = branch.rows > 1 ? cards.get(branch.id) : undefined;
        const problem = troubles.find(({ path }) => standsFor(branch, path));
        const isJustOpened = placed[index - 1] === parent && parent?.branch.id === selected;
        const isFixed = card !== undefined || branch.children.length > 0;
        const room = width - x >= LABEL_MIN ? width - x : 3 * LABEL_MIN;
        const top = Math.round(row * rowPx);
        const isLit = lit.has(branch.id);
        return [
          parent && (
            <Stem
              key={`stem ${branch.id}`}
              left={parent.x + parent.width}
              top={Math.round(parent.row * rowPx)}
              toX={x}
              toY={top}
              isLit={isLit}
            />
          ),
          <BranchItem
            key={branch.id}
            branch={branch}
            card={card}
            level={depth + 1}
            left={x}
            top={top}
            width={isFixed ? target.width : undefined}
            maxWidth={isFixed ? undefined : room}
            tone={(card?.trouble ?? problem)?.level}
            isLit={isLit}
            isSelected={branch.id === selected}
            isScrolledTo={branch.id === selected || isJustOpened || target === failing}
            isTabStop={target === tabStop}
          />,
        ];
      })}
    </div>
  );
}

/** Returns what a key does on the branch at an index. A number is the index of the branch that gets the focus. */
function actionOfKey(
  event: KeyboardEvent,
  placed: readonly PositionedBranch[],
  index: number,
): 'press' | 'visit' | number | null {
  if (event.altKey || event.ctrlKey || event.metaKey) return null;
  const { branch, parent } = placed[index] as PositionedBranch;
  const isExpanded = canOpen(branch) ? branch.isOpen : null;
  const actions: Record<string, 'press' | 'visit' | number> = {
    ArrowDown: index + 1,
    ArrowUp: index - 1,
    ArrowRight: isExpanded === false ? 'press' : index + Number(isExpanded),
    ArrowLeft: isExpanded ? 'press' : parent === null ? index : placed.indexOf(parent),
    Home: 0,
    End: placed.length - 1,
    Enter: branch.kind === 'failed' ? 'press' : 'visit',
    ' ': 'press',
  };
  return actions[event.key] ?? null;
}
