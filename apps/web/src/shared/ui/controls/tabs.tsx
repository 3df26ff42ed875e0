import { type ReactNode, useId } from 'react';
import { focusByArrow } from '../keyboard/arrow-keys.ts';
import css from './tabs.module.css';

export interface TabsProps<T extends string> {
  readonly label: string;
  readonly value: T;
  readonly options: readonly { readonly value: T; readonly text: ReactNode }[];
  readonly onChoose: (value: T) => void;
  /** Shown at the end of the row of tabs. */
  readonly end?: ReactNode;
  /** The content of the chosen tab. It is laid out by the parent of the tabs. */
  readonly children: ReactNode;
}

/** A row of tabs and the content of the chosen one. The row is one stop of the Tab key; arrow keys choose a tab. */
export function Tabs<T extends string>({ label, value, options, onChoose, end, children }: TabsProps<T>) {
  const id = useId();
  return (
    <>
      <div className={css.row}>
        <div
          role="tablist"
          aria-label={label}
          className={css.tabs}
          onKeyDown={(event) => focusByArrow(event, 'ArrowLeft', 'ArrowRight')?.click()}
        >
          {options.map((option) => (
            <button
              key={option.value}
              id={`${id}-${option.value}`}
              type="button"
              role="tab"
              aria-selected={option.value === value}
              aria-controls={id}
              tabIndex={option.value === value ? 0 : -1}
              onClick={() => onChoose(option.value)}
            >
              {option.text}
            </button>
          ))}
        </div>
        {end}
      </div>
      <div id={id} role="tabpanel" aria-labelledby={`${id}-${value}`} className={css.panel}>
        {children}
      </div>
    </>
  );
}
