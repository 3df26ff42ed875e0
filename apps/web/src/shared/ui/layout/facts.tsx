import type { HTMLAttributes, ReactNode } from 'react';
import css from './facts.module.css';

/** A list of `Fact` rows. */
export function Facts({ children }: { readonly children: ReactNode }) {
  return <dl className={css.facts}>{children}</dl>;
}

/** A name on the left and its value on the right. */
export function Fact({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

/** A row of large numbers. Its children are `Fact`s. */
export function Figures(props: HTMLAttributes<HTMLDListElement>) {
  return <dl className={css.figures} {...props} />;
}

interface CalloutProps {
  readonly tone?: 'plain' | 'caution' | 'failure';
  /** The first sentence, in bold. */
  readonly title: string;
  readonly children?: ReactNode;
}

/** A tinted paragraph for advice, a warning or a failure. */
export function Callout({ tone = 'plain', title, children }: CalloutProps) {
  return (
    <p className={css.callout} data-tone={tone} role={tone === 'failure' ? 'alert' : undefined}>
      <strong>{title}</strong> {children}
    </p>
  );
}
