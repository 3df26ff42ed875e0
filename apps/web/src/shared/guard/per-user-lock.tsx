import type { GuardBody, GuardView } from '@vivarium/contract';
import { Lock, LockOpen } from 'lucide-react';
import { useFaultText } from '../i18n/language.ts';
import { useStore } from '../store.ts';
import { useRightDisabledReason, useWriteDisabledReason } from '../stores/disabled-reason.ts';
import { Button } from '../ui/controls/button.tsx';
import { LazyBoundary } from '../ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../ui/loading/lazy-component.tsx';
import { showToast } from '../ui/overlays/toast.ts';
import { useGuardTexts } from './en.ts';
import { formatCountdown } from './format-countdown.ts';
import css from './guard.module.css';
import { unlockStep } from './unlock-step.ts';
import { useGuardChange } from './use-guard-change.ts';

const UnlockDialog = lazyComponent(async () => (await import('./unlock-dialog.tsx')).UnlockDialog);
/** Offer a 15-minute extension when writes will be locked again in less than this time, ms. */
const SOON_MS = 120_000;

export interface PerUserLockProps {
  readonly guard: GuardView;
  readonly nowMs: number;
  readonly onSettings: () => void;
}

/**
 * Control for the write lock of an ensemble that each user unlocks separately. While locked, which is the normal state,
 * the control is muted. While unlocked, it is highlighted and shows a countdown.
 */
export function PerUserLock({ guard, nowMs, onSettings }: PerUserLockProps) {
  const t = useGuardTexts();
  const faultText = useFaultText();
  const step = useStore(unlockStep, (state) => state);
  const missingRightReason = useRightDisabledReason('unlock');
  const disabledReason = useWriteDisabledReason();
  const { unlockedUntilMs, unlock, connection } = guard;
  const leftMs = unlockedUntilMs === null ? null : unlockedUntilMs - nowMs;
  const { submit } = useGuardChange();
  const submitChange = (body: GuardBody) =>
    submit(body, { onError: (fault) => showToast(faultText(fault).meaning) });
  const close = (): void => unlockStep.set(null);
  const isEnding = leftMs !== null && leftMs < SOON_MS;
  return (
    <>
      <span className={css.own} data-open={leftMs !== null} data-testid="own-lock">
        <Button variant="quiet" onClick={onSettings} data-testid="guard" title={t('title')}>
          {leftMs === null ? <Lock size={14} /> : <LockOpen size={14} />}
          <span className={css.long}>{t(leftMs === null ? 'own.locked' : 'own.open')}</span>
          {leftMs === null ? null : <span className="mono">{formatCountdown(leftMs)}</span>}
        </Button>
        {leftMs === null ? (
          <Button
            variant="quiet"
            disabledReason={missingRightReason === null ? null : (disabledReason ?? missingRightReason)}
            onClick={() => unlockStep.set({ next: () => undefined })}
          >
            {t('own.unlock')}
          </Button>
        ) : isEnding ? (
          <Button
            variant="quiet"
            disabledReason={missingRightReason}
            onClick={() => void submitChange({ action: 'unlock', name: connection, ...unlock })}
          >
            {t('own.longer')}
          </Button>
        ) : (
          <Button variant="quiet" onClick={() => void submitChange({ action: 'lock' })}>
            {t('lock')}
          </Button>
        )}
      </span>
      <LazyBoundary fallback={null}>
        {step === null ? null : (
          <UnlockDialog
            guard={guard}
            onClose={close}
            onUnlocked={() => {
              close();
              step.next();
            }}
          />
        )}
      </LazyBoundary>
    </>
  );
}
