import { useFloatingRootContext, useListNavigation } from '@floating-ui/react';
import { type ChangeEvent, type KeyboardEvent, useId, useLayoutEffect, useRef, useState } from 'react';

/** State and ARIA props of a text field that filters the list below it. Arrow keys move the cursor, Enter picks. */
export function useCombobox<Row>(
  rows: readonly Row[],
  onText: (text: string) => void,
  onPick: (row: Row, event: KeyboardEvent) => void,
) {
  const id = useId();
  const [at, setAt] = useState(0);
  const cursor = Math.min(at, rows.length - 1);
  const options = useRef<(HTMLElement | null)[]>([]);
  const [reference, setInput] = useState<HTMLElement | null>(null);
  const [floating, setList] = useState<HTMLElement | null>(null);
  useLayoutEffect(() => {
    options.current = [...(floating?.querySelectorAll<HTMLElement>('[role=option]') ?? [])];
  });
  const navigation = useListNavigation(
    useFloatingRootContext({ open: true, elements: { reference, floating } }),
    {
      listRef: options,
      activeIndex: cursor < 0 ? null : cursor,
      onNavigate: (index) => setAt(Math.max(0, index ?? 0)),
      // Blocked rows stay reachable, because they show why they are blocked.
      disabledIndices: [],
      virtual: true,
      loop: true,
    },
  );
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing || event.keyCode === 229) return;
    const row = rows[cursor];
    if (event.key !== 'Enter' || row === undefined) return navigation.reference?.onKeyDown?.(event);
    event.preventDefault();
    onPick(row, event);
  };
  return {
    cursor,
    setCursor: setAt,
    input: {
      ref: setInput,
      role: 'combobox',
      'aria-expanded': true,
      'aria-controls': id,
      'aria-activedescendant': cursor < 0 ? undefined : `${id}-${cursor}`,
      spellCheck: false,
      autoCapitalize: 'off',
      autoComplete: 'off',
      onChange: (event: ChangeEvent<HTMLInputElement>) => {
        onText(event.target.value);
        setAt(0);
      },
      onKeyDown,
    },
    list: { ref: setList, role: 'listbox', id },
    option: (index: number) => ({ role: 'option', id: `${id}-${index}`, 'aria-selected': index === cursor }),
  };
}
