import { useBlocker } from '@tanstack/react-router';
import { type ReactNode, useEffect, useState } from 'react';
import { formInputPath } from '../stores/form-input.ts';
import { Button } from '../ui/controls/button.tsx';
import { Dialog, dialogCss } from '../ui/overlays/dialog.tsx';
import { useGuardTexts } from './en.ts';

interface DiscardQuestion {
  /** Asks whether to discard the input; undefined if there is none. It is meant for the dialog's `onDismiss`. */
  readonly ask: (() => void) | undefined;
  /** Render this beside the dialog. */
  readonly question: ReactNode;
}

/**
 * Protects the unfinished input of a dialog. Only Cancel discards it at once; Esc, the browser's Back button and a
 * reload ask first. Nothing outlives the dialog, so old input cannot turn up in another folder or in a later paste.
 */
export function useDiscardQuestion(path: string, hasInput: boolean, discard: () => void): DiscardQuestion {
  useEffect(() => {
    formInputPath.set(hasInput ? path : null);
    return () => formInputPath.set(null);
  }, [path, hasInput]);
  const [isAsking, setAsking] = useState(false);
  if (isAsking && !hasInput) setAsking(false);
  if (!hasInput) return { ask: undefined, question: null };
  return {
    ask: () => setAsking(true),
    question: <Question isAsking={isAsking} onKeep={() => setAsking(false)} onDiscard={discard} />,
  };
}

interface QuestionProps {
  readonly isAsking: boolean;
  readonly onKeep: () => void;
  readonly onDiscard: () => void;
}

function Question({ isAsking, onKeep, onDiscard }: QuestionProps) {
  const t = useGuardTexts();
  const { status, proceed, reset } = useBlocker({
    shouldBlockFn: leavesPage,
    withResolver: true,
    enableBeforeUnload: false,
  });
  // A blocked navigation would otherwise wait forever.
  useEffect(() => reset, [reset]);
  if (!isAsking && status === 'idle') return null;
  const keep = (): void => {
    reset?.();
    onKeep();
  };
  const discard = (): void => {
    proceed?.();
    onDiscard();
  };
  return (
    <Dialog title={t('input.question')} onClose={keep} onDismiss={keep}>
      <div className={dialogCss.actions}>
        <Button onClick={keep}>{t('input.keep')}</Button>
        <Button onClick={discard}>{t('input.discard')}</Button>
      </div>
    </Dialog>
  );
}

interface PageLocation {
  readonly pathname: string;
  readonly search: object;
}

/** A dialog stays open while only the query of the URL changes, except for `at`, which opens a past moment. */
function leavesPage({ current, next }: Record<'current' | 'next', PageLocation>): boolean {
  return current.pathname !== next.pathname || momentOf(current) !== momentOf(next);
}

function momentOf({ search }: PageLocation): unknown {
  return 'at' in search ? search.at : undefined;
}
