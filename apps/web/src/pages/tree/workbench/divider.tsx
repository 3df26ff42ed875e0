import { type KeyboardEvent, memo, type PointerEvent, useRef } from 'react';
import { useStore } from '../../../shared/store.ts';
import { storedValue } from '../../../shared/stores/stored-choice.ts';
import { useNodeTexts } from '../en.ts';
import css from './workbench.module.css';

const LEAST = 20;
const MOST = 85;
const STEP = 2;
/** Minimum widths of the two panes, px, as in the style sheet. */
const TREE_PX = 220;
const NODE_PX = 340;

const START = 65;

/** Width of the node pane in percent of the window. */
export const nodeShare = storedValue('vivarium.nodeShare', (text) =>
  Number(text) >= LEAST && Number(text) <= MOST ? Number(text) : START,
);

/** The handle between the tree and the node pane. It must stand between their elements. */
export const Divider = memo(function Divider() {
  const share = useStore(nodeShare, (now) => now);
  const t = useNodeTexts();
  /** Pointer position plus width of the node pane when the drag began, px. */
  const anchorPx = useRef(0);
  const onPointerDown = ({ currentTarget, pointerId, clientX, button }: PointerEvent): void => {
    if (button !== 0) return;
    currentTarget.setPointerCapture(pointerId);
    anchorPx.current = clientX + widthOf(currentTarget.nextElementSibling);
  };
  const onPointerMove = ({ currentTarget, pointerId, clientX }: PointerEvent): void => {
    if (currentTarget.hasPointerCapture(pointerId))
      nodeShare.set(shareOf(currentTarget, anchorPx.current - clientX));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = { ArrowLeft: STEP, ArrowRight: -STEP, Home: 100, End: -100 }[event.key];
    if (event.key === 'Enter') nodeShare.set(START);
    if (by === undefined || event.altKey) return;
    event.preventDefault();
    const divider = event.currentTarget;
    nodeShare.set(shareOf(divider, widthOf(divider.nextElementSibling) + (by * innerWidth) / 100));
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: an hr cannot be moved.
    <div
      role="separator"
      tabIndex={0}
      aria-orientation="vertical"
      aria-label={t('divider.label')}
      aria-controls="tree"
      aria-valuemin={100 - MOST}
      aria-valuemax={100 - LEAST}
      aria-valuenow={Math.round(100 - share)}
      aria-valuetext={t('divider.value', { percent: Math.round(share) })}
      title={t('divider.hint')}
      className={css.divider}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onDoubleClick={() => nodeShare.set(START)}
      onKeyDown={onKeyDown}
    />
  );
});

const widthOf = (element: Element | null): number => element?.getBoundingClientRect().width ?? 0;

/** Converts a wanted width of the node pane to a share that leaves room for both panes. */
function shareOf(divider: Element, nodePx: number): number {
  const bothPx = widthOf(divider.previousElementSibling) + widthOf(divider.nextElementSibling);
  const share = (100 * Math.max(NODE_PX, Math.min(bothPx - TREE_PX, nodePx))) / innerWidth;
  return Math.max(LEAST, Math.min(MOST, Math.round(share * 10) / 10));
}
