import { ChevronDown, ChevronRight } from 'lucide-react';
import { type KeyboardEvent, type ReactNode, useState } from 'react';
import css from '../../shared/activity/entry.module.css';

/** Holds which rows of a table are expanded. */
export function useExpandedRows<Row>(keyOf: (row: Row) => string) {
  const [toggled, setToggled] = useState<Readonly<Record<string, boolean>>>({});
  const isOpen = (row: Row): boolean => toggled[keyOf(row)] ?? false;
  const toggle = (row: Row): void => setToggled({ ...toggled, [keyOf(row)]: !toggled[keyOf(row)] });
  return {
    isOpen,
    toggle,
    onKey({ key }: KeyboardEvent, row: Row): void {
      if (key === (isOpen(row) ? 'ArrowLeft' : 'ArrowRight')) toggle(row);
    },
    button: (row: Row, content: ReactNode) => (
      <button
        type="button"
        className={css.event}
        tabIndex={-1}
        aria-expanded={isOpen(row)}
        onClick={() => toggle(row)}
      >
        {isOpen(row) ? <ChevronDown size={16} aria-hidden /> : <ChevronRight size={16} aria-hidden />}
        {content}
      </button>
    ),
  };
}
