import type { ReactNode } from 'react';
import css from './pane.module.css';

export interface PaneProps {
  readonly title: string;
  readonly caption?: ReactNode;
  readonly end?: ReactNode;
  /** Replaces the header; `title` is then only the accessible name. */
  readonly head?: ReactNode;
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

/** A titled section of a page. */
export function Pane({ title, caption, end, head, className, children }: PaneProps) {
  return (
    <section aria-label={title} className={`${css.pane} ${className ?? ''}`}>
      {head !== undefined ? (
        head
      ) : (
        <header className={css.head}>
          <h2>{title}</h2>
          {caption ? <span className="label">{caption}</span> : null}
          {end ? <div className={css.end}>{end}</div> : null}
        </header>
      )}
      {children}
    </section>
  );
}

/** A page of panes that scrolls as a whole. */
export function Panes({ className, children }: Pick<PaneProps, 'className' | 'children'>) {
  return <div className={`page ${css.panes} ${className ?? ''}`}>{children}</div>;
}
