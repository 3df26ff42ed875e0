import { useEffect, useMemo, useState } from 'react';

/** Maximum number of cached widths. */
const KNOWN_MAX = 4_000;

/**
 * Returns a function that measures the width of a text in a CSS font, in px. Returns a new function once the page's
 * fonts have loaded, so that callers measure again.
 */
export function usePen(): (text: string, font: string) => number {
  const [fonts, setFonts] = useState(0);
  useEffect(() => {
    let isGone = false;
    void document.fonts.ready.then(() => {
      if (!isGone) setFonts((now) => now + 1);
    });
    return () => {
      isGone = true;
    };
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: texts must be measured again when `fonts` changes.
  return useMemo(() => {
    const pen = document.createElement('canvas').getContext('2d');
    const known = new Map<string, number>();
    return (text, font) => {
      const key = `${font}\0${text}`;
      const kept = known.get(key);
      if (kept !== undefined) return kept;
      if (pen === null) return text.length * 8;
      pen.font = font;
      const { width } = pen.measureText(text);
      // Cap the cache: names of sequential znodes never repeat, so it would grow forever.
      if (known.size >= KNOWN_MAX) known.clear();
      known.set(key, width);
      return width;
    };
  }, [fonts]);
}
