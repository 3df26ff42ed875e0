import { type KeyboardEvent, type MouseEvent, type ReactNode, useState } from 'react';
import css from './timeline-bar.module.css';

const CONTROLS = '[role=slider], input';

interface TimelineStripProps {
  readonly label: string;
  readonly children: ReactNode;
}

/** The strip at the bottom of every page. A click expands it; Esc or a click elsewhere collapses it. */
export function TimelineStrip({ label, children }: TimelineStripProps) {
  const [isExpanded, setExpanded] = useState(false);
  const onClick = ({ target }: MouseEvent): void => {
    if (!(target instanceof Element) || target.closest('a') !== null) setExpanded(false);
    else setExpanded(!isExpanded || target.matches(CONTROLS));
  };
  const onKeyDown = ({ key, target }: KeyboardEvent): void => {
    if (key === 'Escape') setExpanded(false);
    else if (key !== 'Tab' && target instanceof Element && target.matches(CONTROLS)) setExpanded(true);
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: keys are handled in the capture phase.
    <section
      aria-label={label}
      className={css.bar}
      tabIndex={-1}
      data-expanded={isExpanded}
      onClick={onClick}
      onKeyDownCapture={onKeyDown}
      onBlur={({ currentTarget, relatedTarget }) =>
        currentTarget.contains(relatedTarget) || setExpanded(false)
      }
    >
      {children}
    </section>
  );
}
