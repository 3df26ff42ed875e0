import { useEffect, useState } from 'react';
import { Button, type ButtonProps } from './button.tsx';

/** How long the button ignores clicks after it appears, ms; longer than a double click. */
const SETTLE_MS = 500;

/** Confirms a dangerous action. Ignores the second click of a double click that opened the dialog. */
export function IntentButton({ disabled, ...rest }: ButtonProps) {
  const [isSettled, setSettled] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(true), SETTLE_MS);
    return () => clearTimeout(timer);
  }, []);
  return <Button look="danger" disabled={disabled === true || !isSettled} {...rest} />;
}
