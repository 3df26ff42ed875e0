import { Lock, type LucideIcon } from 'lucide-react';
import { useWriteBlock } from '../stores/write-block.ts';
import { Button, type ButtonProps } from '../ui/button.tsx';
import css from './guard.module.css';
import { useHold } from './unlock-step.ts';

export interface WriteButtonProps extends Omit<ButtonProps, 'onClick'> {
  readonly icon: LucideIcon;
  readonly onWrite: () => void;
}

/** Button for a write. A per-user lock makes it open the unlock dialog first; any other write block disables it. */
export function WriteButton({ icon, onWrite, disabled, look, children, ...rest }: WriteButtonProps) {
  const block = useWriteBlock();
  const hold = useHold();
  const Icon = hold === null ? icon : Lock;
  return (
    <Button
      {...rest}
      {...(hold === null && look !== undefined ? { look } : {})}
      {...(hold === null ? {} : { className: css.held })}
      disabled={disabled === true || (block !== null && hold === null)}
      title={block ?? undefined}
      onClick={() => (hold === null ? onWrite() : hold(onWrite))}
    >
      <Icon size={14} strokeWidth={1.75} aria-hidden="true" />
      {children}
    </Button>
  );
}
