import type { ReactNode } from 'react';
import css from './empty-state.module.css';

interface EmptyStateProps {
  readonly title: string;
  readonly action?: ReactNode;
  /** One sentence that says what to do. */
  readonly children?: ReactNode;
}

/** Fills the main pane of a page that has nothing to show. */
export function EmptyState({ title, action, children }: EmptyStateProps) {
  return (
    <div className={css.empty}>
      <strong>{title}</strong>
      {children ? <p className="soft">{children}</p> : null}
      {action}
    </div>
  );
}
