import css from './tag.module.css';

/** Shows a tag such as PROD as a badge, or with `isPlain` (for healthy ensembles) as plain text. */
export function Tag({ tag, isPlain = false }: { readonly tag: string; readonly isPlain?: boolean }) {
  return (
    <span className={css.tag} data-tag={tag.toUpperCase()} data-plain={isPlain}>
      {tag}
    </span>
  );
}
