import { Fragment } from 'react';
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
      <span className={className}>{variant === 'path' ? <BreakAtSlashes text={name} /> : name}</span>
      {after}
    </>
  );
}

/** Lets a path wrap between its names. */
export function BreakAtSlashes({ text }: { readonly text: string }) {
  return text.split(/(?<=[^ ]\/)/).map((part, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a path have no other identity.
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {part}
    </Fragment>
  ));
}
