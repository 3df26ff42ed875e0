import { useEffect, useState } from 'react';
import { Button, type ButtonProps } from './button.tsx';

/** How long the button ignores clicks after it appears, ms; longer than a double click. */
const SETTLE_MS = 500;

/**
 * A button that confirms a dangerous action. It is disabled briefly after it appears, so that a double click that opens
 * the dialog cannot also confirm it.
 */
export function IntentButton({ disabled, ...rest }: ButtonProps) {
  const [isSettled, setSettled] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(true), SETTLE_MS);
    return () => clearTimeout(timer);
  }, []);
  return <Button variant="danger" disabled={disabled === true || !isSettled} {...rest} />;
}
