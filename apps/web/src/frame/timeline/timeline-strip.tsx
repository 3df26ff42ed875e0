import { type MouseEvent, type ReactNode, useState } from 'react';
import css from './timeline-bar.module.css';

interface TimelineStripProps {
  readonly label: string;
  readonly children: ReactNode;
}

/** The strip at the bottom of every page. A click expands it; Esc or a click elsewhere collapses it. */
export function TimelineStrip({ label, children }: TimelineStripProps) {
  const [isExpanded, setExpanded] = useState(false);
  const onClick = ({ target }: MouseEvent): void => {
    if (!(target instanceof Element) || target.closest('a') !== null) setExpanded(false);
    else setExpanded(!isExpanded || target.matches('[role=slider], input'));
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the style sheet expands the strip while its slider is used by keyboard.
    <section
      aria-label={label}
      className={css.bar}
      tabIndex={-1}
      data-expanded={isExpanded}
      onClick={onClick}
      onKeyDownCapture={({ key }) => key === 'Escape' && setExpanded(false)}
      onBlur={({ currentTarget, relatedTarget }) =>
        currentTarget.contains(relatedTarget) || setExpanded(false)
      }
    >
      {children}
    </section>
  );
}
