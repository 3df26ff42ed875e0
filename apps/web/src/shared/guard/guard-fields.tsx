import { protectingPrefix, type Right, type WriteGuard } from '@vivarium/contract';
import { useState } from 'react';
import { useTranslate } from '../i18n/language.ts';
import { escapeInvisible } from '../path.ts';
import { useIsSignedOut, useWriteDisabledReason } from '../stores/disabled-reason.ts';
import { useStream } from '../stores/stream-store.ts';
import { Button } from '../ui/controls/button.tsx';
import { Field } from '../ui/controls/field.tsx';
import { useGuardTexts } from './en.ts';
import css from './guard.module.css';
import { signInAgain } from './sign-in-again.ts';
import { useUnlockPrompt } from './unlock-step.ts';

export interface GuardDraft {
  /**
   * Confirmation to send with the write: the reason, the ticket and, for a protected path, the path prefix that the
   * user typed to confirm.
   */
  readonly guard: WriteGuard;
  /** True if all required fields are filled in. */
  readonly isReady: boolean;
  /** Reason why writing is not possible now. */
  readonly disabledReason: string | null;
  /** Opens the unlock dialog; null if unlocking would not help. */
  readonly hold: ReturnType<typeof useUnlockPrompt>;
  readonly prefix: string | null;
  /** Whether reason and ticket must be filled in. */
  readonly needsReason: boolean;
  readonly typed: GuardInput;
  readonly set: (typed: Partial<GuardInput>) => void;
}

interface GuardInput {
  readonly reason: string;
  readonly ticket: string;
  readonly confirm: string;
}

/**
 * Returns the state of the form that confirms a write to `paths`. The form asks for a reason, a ticket and, for a
 * protected path, the path prefix. The write is sent as `reviewed`, so use this hook only where the user sees the exact
 * write before sending it.
 */
export function useGuardDraft(...paths: readonly string[]): GuardDraft {
  return useGuardDraftFor('edit', paths, paths);
}

/** Like `useGuardDraft`, for a write that needs `right` on `about`, and stores its result at `paths`. */
export function useGuardDraftFor(
  right: Right,
  about: readonly string[],
  paths: readonly string[],
): GuardDraft {
  const disabledReason = useWriteDisabledReason(right, ...about);
  const hold = useUnlockPrompt(right, ...about);
  const prefixes = useStream((state) => state.guard?.prefixes);
  const needsReason = useStream((state) => state.guard?.needsReason === true);
  const unlock = useStream((state) => state.guard?.unlock);
  const [changed, setTyped] = useState<Partial<GuardInput>>({});
  // Prefill the reason and ticket that the user gave when unlocking writes, because they usually apply here too.
  const typed: GuardInput = {
    reason: unlock?.reason ?? '',
    ticket: unlock?.ticket ?? '',
    confirm: '',
    ...changed,
  };
  const protections = paths
    .map((path) => protectingPrefix(prefixes ?? [], path))
    .find((each) => each !== null);
  const prefix = protections ?? null;
  const reason = typed.reason.trim();
  const ticket = typed.ticket.trim();
  return {
    guard: {
      reviewed: true,
      ...(reason === '' ? {} : { reason }),
      ...(ticket === '' ? {} : { ticket }),
      ...(prefix === null ? {} : { confirm: typed.confirm }),
    },
    isReady:
      disabledReason === null &&
      (prefix === null || typed.confirm === prefix) &&
      (!needsReason || (reason !== '' && ticket !== '')),
    needsReason,
    disabledReason,
    hold,
    prefix,
    typed,
    set: (next) => setTyped((current) => ({ ...current, ...next })),
  };
}

/**
 * Form fields in which the user gives a reason and a ticket for a write; they are folded unless they are required. If
 * the write is inside a protected path prefix, the user must also type that prefix to confirm.
 */
export function GuardFields({ draft }: { readonly draft: GuardDraft }) {
  const t = useGuardTexts();
  const { disabledReason, hold, prefix, typed, needsReason, set } = draft;
  const tCommon = useTranslate();
  // A dialog covers the banner that has this button.
  const isSignedOut = useIsSignedOut();
  return (
    <div className="field" data-writes="true">
      {disabledReason === null ? null : (
        <div className="field caution">
          <span>{disabledReason}</span>
          {isSignedOut ? (
            <span>
              <Button onClick={signInAgain}>{tCommon('link.signIn')}</Button>
            </span>
          ) : null}
          {hold === null ? null : (
            <span>
              <Button onClick={() => hold(() => undefined)}>{t('own.unlock')}</Button>
            </span>
          )}
        </div>
      )}
      {prefix === null ? null : (
        <div className="field caution" data-testid="protected">
          <span>{t('protected.is', { prefix: escapeInvisible(prefix) })}</span>
          <Field
            label={t('protected.type', { prefix: escapeInvisible(prefix) })}
            value={typed.confirm}
            data-confirms
            onText={(text) => set({ confirm: text })}
          />
        </div>
      )}
      {needsReason ? (
        <ReasonFields draft={draft} />
      ) : (
        <details>
          <summary className="label">{t('reason.add')}</summary>
          <ReasonFields draft={draft} />
        </details>
      )}
    </div>
  );
}

function ReasonFields({ draft: { typed, needsReason, set } }: { readonly draft: GuardDraft }) {
  const t = useGuardTexts();
  return (
    <div className={css.reason}>
      <Field
        label={t('reason')}
        value={typed.reason}
        isMono={false}
        spellCheck
        maxLength={500}
        placeholder={t(needsReason ? 'required' : 'optional')}
        required={needsReason}
        onText={(reason) => set({ reason })}
      />
      <Field
        label={t('ticket')}
        value={typed.ticket}
        isMono={false}
        maxLength={100}
        required={needsReason}
        onText={(ticket) => set({ ticket })}
      />
    </div>
  );
}
