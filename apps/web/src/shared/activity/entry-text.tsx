import css from './entry.module.css';
import type { EntryLine } from './entry-line.ts';

/** Renders the sentence of an activity entry, with a znode path in monospace or a leader's name in amber. */
export function EntryText({ line: { text, name, variant } }: { readonly line: EntryLine }) {
  const [before, after] = text.split('\0');
  if (after === undefined) return text;
  const className = variant === 'path' ? `mono ${css.path}` : variant === 'leader' ? css.leader : undefined;
  return (
    <>
      {before}
      <span className={className}>{name}</span>
      {after}
    </>
  );
}
