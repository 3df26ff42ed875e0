import { type RefObject, useEffect } from 'react';

/** Hidden content up to this many px is ignored as a rounding error. */
const SLACK_PX = 2;

/**
 * Tells CSS on which sides a horizontally scrolling element has hidden content, by setting its `data-more` attribute to
 * `start`, `end` or both. Removes the attribute if nothing is hidden.
 */
export function useScrollEdges(ref: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const box = ref.current;
    if (box === null) return;
    const measure = () => {
      const rest = box.scrollWidth - box.clientWidth - box.scrollLeft;
      const more = [box.scrollLeft > SLACK_PX ? 'start' : '', rest > SLACK_PX ? 'end' : ''].filter(Boolean);
      if (more.length > 0) box.dataset.more = more.join(' ');
      else delete box.dataset.more;
    };
    const sizes = new ResizeObserver(measure);
    sizes.observe(box);
    // The content can grow while the element keeps its size.
    for (const child of box.children) sizes.observe(child);
    box.addEventListener('scroll', measure, { passive: true });
    return () => {
      sizes.disconnect();
      box.removeEventListener('scroll', measure);
    };
  }, [ref]);
}
