import type { ReactNode } from 'react';
import { ErrorNote } from '../../../shared/ui/notes/fault-note.tsx';
import { useNodeTexts } from '../en.ts';
import css from './node.module.css';

interface SheetProps {
  readonly tab: 'history' | 'quota' | 'watches';
  readonly children: ReactNode;
}

/** The scrolling content of a tab. */
export function Sheet({ tab, children }: SheetProps) {
  const t = useNodeTexts();
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
    <section className={css.scroll} tabIndex={0} aria-label={t(`tab.${tab}`)} data-testid={tab}>
      <div className={css.sheet}>{children}</div>
    </section>
  );
}

/** Replaces the content of a tab whose request failed. */
export function FailedSheet({ error }: { readonly error: Error }) {
  return (
    <div className={css.sheet}>
      <ErrorNote error={error} />
    </div>
  );
}
