import { ChevronDown } from 'lucide-react';
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { Button } from '../../shared/ui/button.tsx';
import { useActivityTexts } from './en.ts';
import css from './filters.module.css';

export interface FilterBoxProps {
  readonly name: string;
  /** Current value, shown on the button. */
  readonly value: string;
  readonly isSet: boolean;
  /** Applies the filter. Returns false if the input is invalid, which keeps the form open. */
  readonly onUse: (form: FormData) => boolean | Promise<boolean>;
  readonly onClear: () => void;
  readonly children: ReactNode;
}

/** Filter button that opens a form with the filter's fields. Esc closes the form and restores the focus. */
export function FilterBox({ name, value, isSet, onUse, onClear, children }: FilterBoxProps) {
  const at = useActivityTexts();
  const root = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  const close = () => {
    setOpen(false);
    root.current?.querySelector('button')?.focus();
  };
  useEffect(() => {
    if (!isOpen) return;
    root.current?.querySelector<HTMLInputElement>('input')?.focus();
    const away = (event: PointerEvent) => {
      if (event.target instanceof Node && root.current?.contains(event.target) === false) setOpen(false);
    };
    addEventListener('pointerdown', away);
    return () => removeEventListener('pointerdown', away);
  }, [isOpen]);
  const onSubmit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (await onUse(new FormData(event.currentTarget))) close();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Esc for its fields.
    <div
      ref={root}
      className={css.box}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || !isOpen) return;
        event.stopPropagation();
        close();
      }}
    >
      <Button aria-expanded={isOpen} className={isSet ? css.set : undefined} onClick={() => setOpen(!isOpen)}>
        <span className={css.name}>{name}</span> {value}
        <ChevronDown size={12} strokeWidth={1.75} aria-hidden="true" />
      </Button>
      {isOpen ? (
        <form className={css.fields} aria-label={name} onSubmit={(event) => void onSubmit(event)}>
          {children}
          <div className={css.acts}>
            {isSet ? (
              <Button
                look="quiet"
                onClick={() => {
                  onClear();
                  close();
                }}
              >
                {at('clear')}
              </Button>
            ) : null}
            <Button type="submit" look="primary">
              {at('show')}
            </Button>
          </div>
        </form>
      ) : null}
    </div>
  );
}
