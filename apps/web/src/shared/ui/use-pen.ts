import { useEffect } from 'react';
import { remembered } from '../remembered.ts';
import { createStore, useStore } from '../store.ts';

type Pen = (text: string, font: string) => number;

function createPen(): Pen {
  let context: CanvasRenderingContext2D | null = null;
  const measure = remembered((key) => {
    const [font = '', text = ''] = key.split('\0');
    context ??= document.createElement('canvas').getContext('2d');
    if (context === null) return text.length * 8;
    context.font = font;
    return context.measureText(text).width;
  });
  return (text, font) => measure(`${font}\0${text}`);
}

const pen = createStore(createPen());
const renew = (): void => pen.set(createPen());

/**
 * Returns a function that measures the width of a text in a CSS font, in px. Returns a new function when a font has
 * loaded, so that callers measure again.
 */
export function usePen(): Pen {
  // All callers share this listener. It stays, because the known widths do.
  useEffect(() => document.fonts.addEventListener('loadingdone', renew), []);
  return useStore(pen, (now) => now);
}
