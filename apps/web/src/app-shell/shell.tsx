import { type HTMLAttributes, type ReactNode, Suspense, useEffect, useRef } from 'react';
import { WriteConfirmation } from '../shared/confirmation/write-confirmation.tsx';
import { useTranslate } from '../shared/i18n/language.ts';
import { Button } from '../shared/ui/controls/button.tsx';
import { followInput } from '../shared/ui/keyboard/input-pause.ts';
import { keepFocus, parkFocus } from '../shared/ui/keyboard/keep-focus.ts';
import { useIsPhone } from '../shared/ui/layout/use-is-phone.ts';
import { ToastLine } from '../shared/ui/overlays/toast-line.tsx';
import { Logo } from './logo.tsx';
import { PaletteButton } from './palette/palette-button.tsx';
import { PreferencesMenu } from './preferences.tsx';
import css from './shell.module.css';

export interface ShellProps extends HTMLAttributes<HTMLDivElement> {
  /** Removes the amber that marks a leader. */
  readonly isLeaderless?: boolean;
  /** Inverts the colours of the top bar, to mark a production ensemble. */
  readonly isLoud?: boolean;
  /** The part of the top bar after the logo. */
  readonly bar: ReactNode;
  /** Buttons before the search. */
  readonly tools?: ReactNode;
  readonly rail: ReactNode;
  /** Replaces the rail on a phone. */
  readonly phoneTabs: ReactNode;
  readonly banners?: ReactNode;
  readonly timeline: ReactNode;
}

/** Lays out the top bar, the navigation and the timeline around a page. */
export function Shell(props: ShellProps) {
  const {
    isLeaderless = false,
    isLoud,
    bar,
    tools,
    rail,
    phoneTabs,
    banners,
    timeline,
    children,
    ...rest
  } = props;
  const t = useTranslate();
  const isPhone = useIsPhone();
  const main = useRef<HTMLElement>(null);
  useEffect(keepFocus, []);
  useEffect(followInput, []);
  return (
    <div className={css.frame} data-lamp={isLeaderless ? 'out' : 'lit'} {...rest}>
      <header className={css.top} data-band={isLoud}>
        <Button className={css.skip} onClick={() => parkFocus(main.current)}>
          {t('nav.skip')}
        </Button>
        <div className={css.logo}>
          <Logo isDark={isLeaderless} />
          <span className="unseen-on-phone">Vivarium</span>
        </div>
        {bar}
        <div className={css.tools}>
          {tools}
          <PaletteButton />
          {isPhone ? null : <PreferencesMenu />}
        </div>
      </header>
      {isPhone ? null : rail}
      <main ref={main} className={css.main}>
        {banners}
        <div className={css.content}>
          <Suspense fallback={null}>{children}</Suspense>
        </div>
      </main>
      {timeline}
      {isPhone ? phoneTabs : null}
      <ToastLine />
      <WriteConfirmation />
    </div>
  );
}
