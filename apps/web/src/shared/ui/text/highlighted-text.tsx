import type { ReactNode } from 'react';
import css from './name.module.css';

/** Highlights each occurrence of `mark` in a text, in any letter case. */
export function HighlightedText({ text, mark }: { readonly text: string; readonly mark: string }): ReactNode {
  if (mark === '') return text;
  const parts = text.split(new RegExp(`(${mark.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'iu'));
  return parts.map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no identity but their position.
      <mark key={index} className={css.mark}>
        {part}
      </mark>
    ),
  );
}
