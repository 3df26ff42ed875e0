import css from './tag.module.css';

/** Shows an ensemble's tag, such as PROD, as a badge. */
export function Tag({ tag }: { readonly tag: string }) {
  return (
    <span className={css.tag} data-tag={tag.toUpperCase()}>
      {tag}
    </span>
  );
}
