import { type ChangeEvent, type KeyboardEvent, useId, useLayoutEffect, useRef, useState } from 'react';

const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

/** State and ARIA props of a text field that filters the list below it. Arrow keys move the cursor, Enter picks. */
export function useCombobox<Row>(
  rows: readonly Row[],
  onText: (text: string) => void,
  onPick: (row: Row, event: KeyboardEvent) => void,
) {
  const id = useId();
  const [at, setAt] = useState(0);
  // Scrolling to a row under the pointer would move the list away from it.
  const isPointedAt = useRef(false);
  const move = (to: number, byPointer = false): void => {
    isPointedAt.current = byPointer;
    setAt(to);
  };
  const cursor = Math.min(at, rows.length - 1);
  useLayoutEffect(() => {
    if (!isPointedAt.current)
      document.getElementById(`${id}-${cursor}`)?.scrollIntoView({ block: 'nearest' });
  }, [id, cursor]);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing || event.keyCode === 229) return;
    const row = rows[cursor];
    const step = STEPS[event.key];
    if (row === undefined || (step === undefined && event.key !== 'Enter')) return;
    event.preventDefault();
    if (step === undefined) return onPick(row, event);
    event.stopPropagation();
    move((cursor + step + rows.length) % rows.length);
  };
  return {
    cursor,
    setCursor: (to: number) => move(to, true),
    input: {
      role: 'combobox',
      'aria-expanded': true,
      'aria-controls': id,
      'aria-activedescendant': cursor < 0 ? undefined : `${id}-${cursor}`,
      spellCheck: false,
      autoCapitalize: 'off',
      autoComplete: 'off',
      onChange: (event: ChangeEvent<HTMLInputElement>) => {
        onText(event.target.value);
        move(0);
      },
      onKeyDown,
    },
    list: { role: 'listbox', id },
    option: (index: number) => ({ role: 'option', id: `${id}-${index}`, 'aria-selected': index === cursor }),
  };
}
