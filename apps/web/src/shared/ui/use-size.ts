import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';

/** Width and height in px. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

/**
 * Returns a ref to attach to an element, and the element's content size. The size is `initial` until the first layout.
 * `isUrgent` forces that layout, so that content which needs the size is in the first frame.
 */
export function useSize<E extends HTMLElement>(
  initial: Size,
  { isUrgent = false } = {},
): [RefObject<E | null>, Size] {
  const box = useRef<E>(null);
  const [size, setSize] = useState(initial);
  useLayoutEffect(() => {
    if (isUrgent && box.current?.clientWidth) setSize(roundedSizeOf(box.current));
  }, [isUrgent]);
  useEffect(() => {
    if (box.current === null) return;
    const observer = new ResizeObserver(([entry]) => {
      const { width = 0, height = 0 } = entry?.contentRect ?? {};
      // A hidden element measures 0; keep its last size.
      if (width === 0 || height === 0) return;
      const isNear = (known: Size) =>
        Math.abs(known.width - width) < 1 && Math.abs(known.height - height) < 1;
      setSize((known) => (isUrgent && isNear(known) ? known : { width, height }));
    });
    observer.observe(box.current);
    return () => observer.disconnect();
  }, [isUrgent]);
  return [box, size];
}

function roundedSizeOf(element: HTMLElement): Size {
  const { paddingLeft, paddingRight, paddingTop, paddingBottom } = getComputedStyle(element);
  return {
    width: element.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight),
    height: element.clientHeight - parseFloat(paddingTop) - parseFloat(paddingBottom),
  };
}
