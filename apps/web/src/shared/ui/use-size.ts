import { type RefObject, useEffect, useRef, useState } from 'react';

/** Width and height in px. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

/**
 * Returns a ref to attach to an element, and the element's content size. The size is `initial` until the first layout.
 */
export function useSize<E extends HTMLElement>(initial: Size): [RefObject<E | null>, Size] {
  const box = useRef<E>(null);
  const [size, setSize] = useState(initial);
  useEffect(() => {
    if (box.current === null) return;
    const observer = new ResizeObserver(([entry]) => {
      const { width = 0, height = 0 } = entry?.contentRect ?? {};
      // A hidden element measures 0; keep its last size.
      if (width > 0 && height > 0) setSize({ width, height });
    });
    observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  return [box, size];
}
