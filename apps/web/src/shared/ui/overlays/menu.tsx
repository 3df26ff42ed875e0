import { Check, ChevronRight } from 'lucide-react';
import { Fragment, type KeyboardEvent, type MouseEvent, type ReactNode, useRef, useState } from 'react';
import { Button } from '../controls/button.tsx';
import { focusByArrow } from '../keyboard/arrow-keys.ts';
import css from './menu.module.css';
import { Popup, type PopupPosition, usePopup } from './popup.tsx';

export interface MenuItem {
  readonly id: string;
  readonly text: string;
  /** Keyboard shortcut for this menu item. */
  readonly keys?: string;
  readonly disabled?: boolean;
  /** Set for an item that switches something on and off. */
  readonly isChecked?: boolean;
  /** Why the action is not possible. Disables the item; the menu shows the reason below its items. */
  readonly disabledReason?: string | null;
  /** A line separates neighbours whose groups differ. */
  readonly group?: string;
  /** Marks an action that destroys or stops something. */
  readonly isDangerous?: boolean;
  readonly run: () => void;
}

export interface Submenu extends Omit<MenuItem, 'run'> {
  readonly items: readonly MenuItem[];
}

/** How long the pointer rests on an item before a submenu opens or closes, so that it can cross other items, ms. */
const REST_MS = 200;

export interface MenuProps {
  readonly id?: string;
  readonly label: string;
  readonly face: ReactNode;
  readonly variant?: 'quiet';
  readonly items: readonly MenuItem[];
}

/** A button with a list of actions. */
export function Menu({ id, label, face, items, ...style }: MenuProps) {
  const { button, popup } = usePopup('menu');
  return (
    <div>
      <Button id={id} aria-label={label} title={label} {...style} {...button}>
        {face}
      </Button>
      {popup && <ContextMenu {...popup} label={label} items={items} />}
    </div>
  );
}

export interface ContextMenuProps {
  readonly label: string;
  /** Says above the items what they act on. */
  readonly heading?: string | undefined;
  readonly items: readonly (MenuItem | Submenu)[];
  readonly at: PopupPosition;
  readonly onClose: () => void;
  /** Set for a submenu: closes it, and leaves its parent open. */
  readonly onBack?: () => void;
}

/** An open list of actions. Arrow keys move, Enter runs, Esc and Tab close it and return the focus. */
export function ContextMenu({ at, label, heading, items, onClose, onBack }: ContextMenuProps) {
  const blocks = [...new Set(items.flatMap(({ disabledReason }) => disabledReason ?? []))];
  const [opener, setOpener] = useState<HTMLButtonElement | null>(null);
  const resting = useRef<ReturnType<typeof setTimeout>>(undefined);
  const submenu = items.filter((item) => 'items' in item).find(({ id }) => id === opener?.value);
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target } = event;
    // The menu may be rendered inside a tree or a table, which must not act on its keys and clicks.
    if (!event.ctrlKey && !event.metaKey) event.stopPropagation();
    clearTimeout(resting.current);
    focusByArrow(event, 'ArrowUp', 'ArrowDown');
    if (key === 'ArrowLeft') onBack?.();
    if (key === 'ArrowRight' && target instanceof HTMLButtonElement) setOpener(target);
    if (key !== 'Tab') return;
    event.preventDefault();
    onClose();
  };
  const swallow = (event: MouseEvent): void => {
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <Popup
      role="menu"
      className={css.list}
      {...{ at, label, onKeyDown }}
      onClose={onBack ?? onClose}
      onClick={swallow}
      onContextMenu={swallow}
    >
      {heading === undefined ? null : (
        <p className={`label ${css.heading}`} aria-hidden="true">
          {heading}
        </p>
      )}
      {items.map((item, nth) => (
        <Fragment key={item.id}>
          {nth > 0 && item.group !== items[nth - 1]?.group ? <hr className={css.line} /> : null}
          <button
            type="button"
            role="menuitem"
            {...(item.isChecked !== undefined && {
              role: 'menuitemcheckbox',
              'aria-checked': item.isChecked,
            })}
            tabIndex={-1}
            value={item.id}
            disabled={item.disabled === true || typeof item.disabledReason === 'string'}
            title={item.disabledReason ?? undefined}
            className={css.item}
            data-danger={item.isDangerous || undefined}
            {...('items' in item && { 'aria-haspopup': 'menu', 'aria-expanded': item === submenu })}
            onPointerEnter={({ currentTarget, pointerType }) => {
              if (pointerType === 'mouse')
                resting.current = setTimeout(() => setOpener(currentTarget), REST_MS);
            }}
            onPointerLeave={() => clearTimeout(resting.current)}
            onClick={({ currentTarget }) => {
              if ('items' in item) return setOpener(currentTarget);
              onClose();
              item.run();
            }}
          >
            <span>{item.text}</span>
            {item.keys === undefined ? null : <kbd className={css.keys}>{item.keys}</kbd>}
            {item.isChecked ? <Check size={14} aria-hidden /> : null}
            {'items' in item ? <ChevronRight size={14} aria-hidden /> : null}
          </button>
        </Fragment>
      ))}
      {blocks.map((disabledReason) => (
        // Screen readers get the reason from the title of each item.
        <p key={disabledReason} className={css.block} aria-hidden="true">
          {disabledReason}
        </p>
      ))}
      {opener && submenu && (
        <ContextMenu
          at={opener}
          label={submenu.text}
          items={submenu.items}
          onClose={onClose}
          onBack={() => setOpener(null)}
        />
      )}
    </Popup>
  );
}
