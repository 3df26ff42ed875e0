import { useEffect, useState } from 'react';

/** Collects what is typed outside a field until a dialog's first plan arrives. Returns it only for that plan. */
export function useEarlyTyping(planId: string | undefined): string {
  const [typed, setTyped] = useState('');
  const [firstId, setFirstId] = useState(planId);
  if (firstId === undefined && planId !== undefined) setFirstId(planId);
  useEffect(() => {
    if (firstId !== undefined) return;
    const onKey = (event: KeyboardEvent): void => {
      const { key, target, ctrlKey, metaKey, altKey } = event;
      if (
        ctrlKey ||
        metaKey ||
        altKey ||
        (target instanceof Element && target.matches('input, select, textarea'))
      )
        return;
      if (key === 'Backspace') setTyped((text) => text.slice(0, -1));
      // A space presses the focused button.
      else if (/^\S$/u.test(key)) setTyped((text) => text + key);
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [firstId]);
  return planId !== undefined && planId === firstId ? typed : '';
}
