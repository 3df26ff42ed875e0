import { type HTMLAttributes, type ReactNode, useRef } from 'react';
import { useScrollEdges } from './scroll-edges.ts';
import css from './scroller.module.css';

export interface ScrollerProps extends HTMLAttributes<HTMLElement> {
  /** Accessible name of the content. */
  readonly 'aria-label': string;
  readonly children: ReactNode;
}

/** A box that scrolls wide content by touch or keyboard. An edge fades out if there is more content on that side. */
export function Scroller({ className, children, ...rest }: ScrollerProps) {
  const box = useRef<HTMLElement>(null);
  useScrollEdges(box);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
    <section ref={box} tabIndex={0} className={`${css.scroller} ${className ?? ''}`} {...rest}>
      {children}
    </section>
  );
}
