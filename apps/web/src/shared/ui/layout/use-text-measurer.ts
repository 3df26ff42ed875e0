import { memoizeRecent } from '../../memoize-recent.ts';
import { createStore, useStore } from '../../store.ts';

type TextMeasurer = (text: string, font: string) => number;

function createPen(): TextMeasurer {
  let context: CanvasRenderingContext2D | null = null;
  const measure = memoizeRecent((key) => {
    const [font = '', text = ''] = key.split('\0');
    context ??= document.createElement('canvas').getContext('2d');
    if (context === null) return text.length * 8;
    // Listen before the first width is remembered. Adding the same listener again has no effect.
    document.fonts.addEventListener('loadingdone', renew);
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
export function useTextMeasurer(): TextMeasurer {
  return useStore(pen, (state) => state);
}
