import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';

/** Width and height in whole px. */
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
    if (isUrgent && box.current?.clientWidth) setSize(roundedTo(contentSizeOf(box.current)));
  }, [isUrgent]);
  useEffect(() => {
    if (box.current === null) return;
    const observer = new ResizeObserver(([entry]) => {
      const { width = 0, height = 0 } = entry?.contentRect ?? {};
      // A hidden element measures 0; keep its last size.
      if (width > 0 && height > 0) setSize(roundedTo({ width, height }));
    });
    observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  return [box, size];
}

/** Returns an update of the state. It rounds, because `clientWidth` does, and both ways to measure must agree. */
function roundedTo(measured: Size): (previous: Size) => Size {
  const [width, height] = [Math.round(measured.width), Math.round(measured.height)];
  return (previous) =>
    previous.width === width && previous.height === height ? previous : { width, height };
}

function contentSizeOf(element: HTMLElement): Size {
  const { paddingLeft, paddingRight, paddingTop, paddingBottom } = getComputedStyle(element);
  return {
    width: element.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight),
    height: element.clientHeight - parseFloat(paddingTop) - parseFloat(paddingBottom),
  };
}
