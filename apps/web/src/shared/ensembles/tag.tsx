import css from './tag.module.css';

/** Shows an ensemble's tag, such as PROD, as a badge. With `isPlain`, used for healthy ensembles, it is plain text. */
export function Tag({ tag, isPlain = false }: { readonly tag: string; readonly isPlain?: boolean }) {
  return (
    <span className={css.tag} data-tag={tag.toUpperCase()} data-plain={isPlain}>
      {tag}
    </span>
  );
}
