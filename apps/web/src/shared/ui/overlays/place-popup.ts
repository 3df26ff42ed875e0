import { autoUpdate, computePosition, flip, offset, shift } from '@floating-ui/dom';

const GAP_PX = 4;
const padding = 8;

/** Keeps a box below an element, beside a menu item or at a point, and inside the viewport. Returns a function that stops. */
export function keepPlaced(box: HTMLElement, at: Element | DOMPointInit): () => void {
  const anchor = at instanceof Element ? at : { getBoundingClientRect: () => new DOMRect(at.x, at.y) };
  return autoUpdate(anchor, box, async () => {
    // Stay in place if the element was removed, such as a row that scrolled out of a long list.
    if (at instanceof Element && !at.isConnected) return;
    const { x, y } = await computePosition(anchor, box, {
      strategy: 'fixed',
      placement: at instanceof Element && at.role === 'menuitem' ? 'right-start' : 'bottom-start',
      middleware: [offset(GAP_PX), flip({ padding }), shift({ padding, crossAxis: true })],
    });
    box.style.inset = `${y}px auto auto ${x}px`;
  });
}
