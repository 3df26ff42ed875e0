import { type HTMLAttributes, type ReactNode, Suspense } from 'react';
import { LargeWriteConfirmation } from '../shared/large-write/large-write-confirmation.tsx';
import { ToastLine } from '../shared/ui/toast-line.tsx';
import { useIsPhone } from '../shared/ui/use-is-phone.ts';
import { Logo } from './logo.tsx';
import { PaletteButton } from './palette/palette-button.tsx';
import { PreferencesMenu } from './preferences.tsx';
import css from './shell.module.css';

export interface ShellProps extends HTMLAttributes<HTMLDivElement> {
  /** Removes the amber that marks a leader. */
  readonly isLeaderless?: boolean;
  /** Inverts the colours of the top bar, to mark a production ensemble. */
  readonly isLoud?: boolean;
  /** The part of the top bar between the logo and the search. */
  readonly bar: ReactNode;
  readonly rail: ReactNode;
  /** Replaces the rail on a phone. */
  readonly phoneTabs: ReactNode;
  readonly banners?: ReactNode;
  readonly timeline: ReactNode;
}

/** Lays out the top bar, the navigation and the timeline around a page. */
export function Shell(props: ShellProps) {
  const { isLeaderless = false, isLoud, bar, rail, phoneTabs, banners, timeline, children, ...rest } = props;
  const isPhone = useIsPhone();
  return (
    <div className={css.frame} data-lamp={isLeaderless ? 'out' : 'lit'} {...rest}>
      <header className={css.top} data-band={isLoud}>
        <div className={css.logo}>
          <Logo isDark={isLeaderless} />
          <span className="unseen-on-phone">Vivarium</span>
        </div>
        <div className={css.bar}>
          {bar}
          <PaletteButton />
          {isPhone ? null : <PreferencesMenu />}
        </div>
      </header>
      {isPhone ? null : rail}
      <main className={css.main}>
        {banners}
        <Suspense fallback={null}>{children}</Suspense>
      </main>
      {timeline}
      {isPhone ? phoneTabs : null}
      <ToastLine />
      <LargeWriteConfirmation />
    </div>
  );
}
