import { HighlightedText } from './highlighted-text.tsx';
import css from './line-change.module.css';

/** Shows a text with a dot for each leading and trailing space, and highlights `mark` in the rest. */
export function EdgeSpaces({ text, mark = '' }: { readonly text: string; readonly mark?: string }) {
  const inner = text.trim();
  const leading = text.length - text.trimStart().length;
  const dots = (count: number) => count > 0 && <span className={css.spaces}>{'·'.repeat(count)}</span>;
  return (
    <>
      {dots(leading)}
      <HighlightedText text={inner} mark={mark} />
      {dots(text.length - leading - inner.length)}
    </>
  );
}
