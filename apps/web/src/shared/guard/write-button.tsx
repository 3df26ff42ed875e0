import { Lock, type LucideIcon } from 'lucide-react';
import { sourceHas } from '../source.ts';
import { useWriteDisabledReason } from '../stores/disabled-reason.ts';
import { Button, type ButtonProps } from '../ui/controls/button.tsx';
import { useUnlockPrompt } from './unlock-step.ts';

export interface WriteButtonProps extends Omit<ButtonProps, 'onClick'> {
  readonly icon: LucideIcon;
  /** The znode at or below which it writes. */
  readonly path: string;
  readonly onWrite: () => void;
}

/**
 * A button that starts a write to ZooKeeper. If the user must first unlock writes for this ensemble, a click opens the
 * unlock dialog. If writes are blocked for any other reason, the button is disabled.
 */
export function WriteButton({ icon, path, onWrite, variant, children, ...rest }: WriteButtonProps) {
  const disabledReason = useWriteDisabledReason('edit', path);
  const hold = useUnlockPrompt('edit', path);
  if (!sourceHas('writes')) return null;
  const Icon = hold === null ? icon : Lock;
  return (
    <Button
      {...rest}
      variant={hold === null ? variant : undefined}
      disabledReason={hold === null ? disabledReason : null}
      title={disabledReason ?? undefined}
      onClick={() => (hold === null ? onWrite() : hold(onWrite))}
    >
      <Icon size={14} />
      {children}
    </Button>
  );
}
