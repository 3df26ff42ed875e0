import type { LucideIcon } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { safeLocalStorage } from '../../browser-storage.ts';
import { Button } from '../controls/button.tsx';
import banner from './banner.module.css';
import css from './list-banner.module.css';

const DISMISSED_MAX = 500;

interface ListBannerProps {
  readonly id: string;
  /** The key under which the browser keeps the dismissed items. */
  readonly storedAs: string;
  readonly icon: LucideIcon;
  readonly title: (count: number) => string;
  readonly dismissText: string;
  /** A key is one line of text. */
  readonly items: readonly { readonly key: string; readonly content: ReactNode }[];
}

/** Banner that lists problems until the user dismisses them in this browser. */
export function ListBanner({ id, storedAs, icon: Icon, title, dismissText, items }: ListBannerProps) {
  const [dismissed, setDismissed] = useState(() => safeLocalStorage.get(storedAs)?.split('\n') ?? []);
  const shown = items.filter(({ key }) => !dismissed.includes(key));
  if (shown.length === 0) return null;
  const dismiss = (): void => {
    const keys = [...dismissed, ...shown.map(({ key }) => key)].slice(-DISMISSED_MAX);
    setDismissed(keys);
    safeLocalStorage.set(storedAs, keys.join('\n'));
  };
  return (
    <section className={banner.banner} aria-labelledby={id} data-testid={id}>
      <div className={banner.line}>
        <Icon size={16} />
        <strong id={id} role="alert" className={css.title}>
          {title(shown.length)}
        </strong>
        <Button onClick={dismiss}>{dismissText}</Button>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
        <ul className={css.list} tabIndex={0}>
          {shown.map(({ key, content }) => (
            <li key={key}>{content}</li>
          ))}
        </ul>
      </div>
    </section>
  );
}
