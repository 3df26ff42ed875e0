import { memo } from 'react';
import { displayPath } from '../../../shared/path.ts';
import { useOverviewTexts } from '../en.ts';
import type { TreeProblem } from '../tree-problem.ts';
import { BranchLabel, CardLabel, isSameCard, looksAlike } from './branch-label.tsx';
import { type Branch, canOpen } from './branches.ts';
import type { Card } from './cards.ts';
import css from './drawing.module.css';

/** Lengths are in px. */
interface BranchItemProps {
  readonly branch: Branch;
  readonly card: Card | undefined;
  readonly level: number;
  readonly left: number;
  readonly top: number;
  readonly width: number | undefined;
  readonly maxWidth: number | undefined;
  readonly tone: TreeProblem['level'] | undefined;
  readonly isLit: boolean;
  readonly isSelected: boolean;
  readonly isScrolledTo: boolean;
  readonly isTabStop: boolean;
}

/** A branch at its place. The tree handles its events, so that it renders only when its look changes. */
export const BranchItem = memo(function BranchItem(props: BranchItemProps) {
  const { branch, card, left, top, width, maxWidth, tone } = props;
  const t = useOverviewTexts();
  return (
    <div
      ref={props.isScrolledTo ? scrollTo : undefined}
      role="treeitem"
      aria-level={props.level}
      aria-expanded={canOpen(branch) ? branch.isOpen : undefined}
      aria-selected={props.isSelected}
      tabIndex={props.isTabStop ? 0 : -1}
      title={displayPath(branch.path) + (branch.isEphemeral ? `\n${t('key.ephemeral')}` : '')}
      className={card === undefined ? `mono ${css.label}` : css.card}
      style={{ left, top, width, maxWidth }}
      data-id={branch.id}
      data-lit={props.isLit}
      data-tone={tone}
    >
      {card === undefined ? (
        <BranchLabel branch={branch} level={tone} />
      ) : (
        <CardLabel branch={branch} card={card} />
      )}
    </div>
  );
}, isSameItem);

function isSameItem(a: BranchItemProps, b: BranchItemProps): boolean {
  let name: keyof BranchItemProps;
  for (name in a) if (a[name] !== b[name] && name !== 'branch' && name !== 'card') return false;
  return looksAlike(a.branch, b.branch) && isSameCard(a.card, b.card);
}

function scrollTo(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

interface StemProps {
  readonly left: number;
  readonly top: number;
  readonly toX: number;
  readonly toY: number;
  readonly isLit: boolean;
}

/** The curve from a parent to a branch. Each has its own element, so that a change repaints little. */
export const Stem = memo(function Stem({ left, top, toX, toY, isLit }: StemProps) {
  const across = toX - left;
  const down = toY - top;
  return (
    <svg className={css.stem} style={{ left, top }} data-lit={isLit} aria-hidden="true">
      <path d={`M0 0C${0.7 * across} 0 ${0.2 * across} ${down} ${across} ${down}`} />
    </svg>
  );
});
