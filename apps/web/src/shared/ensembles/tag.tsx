import css from './tag.module.css';

/** Shows a tag such as PROD as a badge. If `isPlain` is true, as for a healthy ensemble, shows it as plain text. */
export function Tag({ tag, isPlain = false }: { readonly tag: string; readonly isPlain?: boolean }) {
  return (
    <span className={css.tag} data-tag={tag.toUpperCase()} data-plain={isPlain}>
      {tag}
    </span>
  );
}
