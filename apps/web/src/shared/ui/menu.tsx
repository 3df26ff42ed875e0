import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { Button } from './button.tsx';
import css from './menu.module.css';

export interface MenuItem {
  readonly id: string;
  readonly text: string;
  /** Keyboard shortcut for this menu item. */
  readonly keys?: string;
  readonly disabled?: boolean;
  /** Why the action is not possible. Disables the item; the menu shows the reason below its items. */
  readonly block?: string | null;
  readonly run: () => void;
}

export interface MenuProps {
  readonly id: string;
  readonly label: string;
  readonly face: ReactNode;
  readonly items: readonly MenuItem[];
}

/** A button with a list of actions. Arrow keys move, Enter runs, Esc closes and restores the focus. */
export function Menu({ id, label, face, items }: MenuProps) {
  const root = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  const blocks = [...new Set(items.flatMap(({ block }) => block ?? []))];
  const entries = (): HTMLButtonElement[] => [
    ...(root.current?.querySelectorAll<HTMLButtonElement>('[role=menuitem]') ?? []),
  ];
  useEffect(() => {
    if (!isOpen) return;
    root.current?.querySelector<HTMLButtonElement>('[role=menuitem]:not(:disabled)')?.focus();
    const away = (event: PointerEvent) => {
      if (event.target instanceof Node && root.current?.contains(event.target) === false) setOpen(false);
    };
    addEventListener('pointerdown', away);
    return () => removeEventListener('pointerdown', away);
  }, [isOpen]);
  const close = (): void => {
    setOpen(false);
    document.getElementById(id)?.focus();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!isOpen) return;
    const all = entries().filter((entry) => !entry.disabled);
    const at = all.indexOf(document.activeElement as HTMLButtonElement);
    const step = { ArrowDown: at + 1, ArrowUp: at - 1 + all.length, Home: 0, End: all.length - 1 }[event.key];
    if (step !== undefined) {
      event.preventDefault();
      all[step % all.length]?.focus();
    } else if (event.key === 'Escape') {
      event.stopPropagation();
      close();
    } else if (event.key === 'Tab') setOpen(false);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles the keyboard for its menu.
    <div ref={root} className={css.menu} onKeyDown={onKeyDown}>
      <Button
        id={id}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        aria-label={label}
        title={label}
        onClick={() => setOpen(!isOpen)}
      >
        {face}
      </Button>
      {isOpen ? (
        <div role="menu" aria-label={label} className={css.list}>
          {items.map((item) => (
            <button
              key={item.id}
              type="button"
              role="menuitem"
              tabIndex={-1}
              disabled={item.disabled === true || typeof item.block === 'string'}
              title={item.block ?? undefined}
              className={css.item}
              onClick={() => {
                close();
                item.run();
              }}
            >
              <span>{item.text}</span>
              {item.keys === undefined ? null : <kbd className={css.keys}>{item.keys}</kbd>}
            </button>
          ))}
          {blocks.map((block) => (
            // Screen readers get the reason from the title of each item.
            <p key={block} className={css.block} aria-hidden="true">
              {block}
            </p>
          ))}
        </div>
      ) : null}
    </div>
  );
}
