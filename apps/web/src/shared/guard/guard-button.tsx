import { Eye, Lock, LockOpen } from 'lucide-react';
import { useState } from 'react';
import { useClockValue } from '../stores/clock.ts';
import { useStream } from '../stores/stream-store.ts';
import { Button } from '../ui/controls/button.tsx';
import { LazyBoundary } from '../ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../ui/loading/lazy-component.tsx';
import { useGuardTexts } from './en.ts';
import { formatCountdown } from './format-countdown.ts';
import css from './guard.module.css';
import { PerUserLock } from './per-user-lock.tsx';

const GuardDialog = lazyComponent(async () => (await import('./guard-dialog.tsx')).GuardDialog);
const ICONS = { open: LockOpen, review: Eye, locked: Lock } as const;

/** Button that shows the ensemble's write protection mode and opens the dialog to change it. */
export function GuardButton() {
  const t = useGuardTexts();
  const guard = useStream((state) => state.guard);
  // Only a lock can count down. Otherwise do not render every second.
  const isTimed = guard !== null && (guard.mode === 'locked' || guard.unlockedUntilMs !== null);
  const nowMs = useClockValue((ms) => (isTimed ? ms : 0));
  const [isOpen, setOpen] = useState(false);
  if (guard === null) return null;
  const { mode, unlockedUntilMs } = guard;
  const dialog = (
    <LazyBoundary fallback={null} takesKeys onCancel={() => setOpen(false)}>
      {isOpen ? <GuardDialog guard={guard} onClose={() => setOpen(false)} /> : null}
    </LazyBoundary>
  );
  if (guard.unlock !== undefined && mode === 'locked')
    return (
      <>
        <PerUserLock guard={guard} nowMs={nowMs} onSettings={() => setOpen(true)} />
        {dialog}
      </>
    );
  const Icon = unlockedUntilMs === null ? ICONS[mode] : LockOpen;
  const left = unlockedUntilMs === null ? null : formatCountdown(unlockedUntilMs - nowMs);
  return (
    <>
      <Button
        variant="quiet"
        className={css.button}
        data-mode={mode}
        data-unlocked={left !== null}
        data-testid="guard"
        aria-label={left === null ? `${t('button.writes')}${t(`button.${mode}`)}` : t('unlocked', { left })}
        title={left === null ? t(`says.${mode}`) : t('unlocked', { left })}
        onClick={() => setOpen(true)}
      >
        <Icon size={14} />
        <span className={css.mode}>
          {left === null ? <span className={css.writes}>{t('button.writes')}</span> : null}
          {left ?? t(`button.${mode}`)}
        </span>
      </Button>
      {dialog}
    </>
  );
}
