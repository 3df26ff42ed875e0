import css from './line.module.css';

const LEAF = 'M0 7C8 1 6 -7 0 -11C-6 -7 -8 1 0 7Z';

/**
 * Leaf icon of an ephemeral node. It is filled if the node's owner holds the lock or is the leader. Its outline is
 * dashed while the ensemble cannot confirm that state.
 */
export function Leaf({
  x,
  y,
  variant,
}: {
  readonly x: number;
  readonly y: number;
  readonly variant: LeafVariant;
}) {
  return <path d={LEAF} transform={`translate(${x} ${y + 2})`} className={css.leaf} data-look={variant} />;
}

export type LeafVariant = 'holds' | 'waits' | 'unconfirmed';
