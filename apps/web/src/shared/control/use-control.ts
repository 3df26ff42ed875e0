import type { ControlBody, EnsembleView, Fault } from '@vivarium/contract';
import { useCallback } from 'react';
import { controlMutation } from '../api/members.ts';
import { useSubmit } from '../api/use-submit.ts';
import { useRightDisabledReason } from '../stores/disabled-reason.ts';
import { showDoneToast, showToast } from '../ui/overlays/toast.ts';
import { askControl } from './ask-control.ts';
import { controlText, isRunning } from './effect.ts';
import { useControlTexts } from './en.ts';

/** Returns whether an action needs confirmation, because it stops, disconnects or delays something. */
export function needsIntent(ensemble: EnsembleView, control: ControlBody): boolean {
  if (control.action === 'restart') return isRunning(ensemble, control.member);
  return ['kill', 'pause', 'isolate', 'cut', 'handOver'].includes(control.action);
}

/** Sends actions on members or links, then shows a success message. Resolves to whether all were accepted. */
export type SendControls = (
  ensemble: EnsembleView,
  controls: readonly ControlBody[],
  onError?: (fault: Fault) => void,
) => Promise<boolean>;

/** Provides `send`, which asks for no confirmation, and the state of its last request. */
export function useSendControls() {
  const t = useControlTexts();
  const { submit, ...state } = useSubmit(controlMutation, { isConcurrent: true });
  const send = useCallback<SendControls>(
    (ensemble, controls, onError) =>
      submit(controls, {
        // Build the success message from the state that the members had before the actions.
        onSuccess: (gapMs) => showDoneToast(controlText('did', ensemble, controls, t, Math.ceil(gapMs))),
        onError: (fault) => onError?.(fault),
      }),
    [submit, t],
  );
  return { send, ...state };
}

/** Provides `act`, which sends harmless actions immediately and asks for confirmation of disruptive ones. */
export function useControl(ensemble: EnsembleView) {
  const { send, isPending, fault, reset } = useSendControls();
  const disabledReason = useRightDisabledReason('operate');
  const itemFor = (...controls: readonly ControlBody[]): void => {
    reset();
    if (disabledReason !== null) showToast(disabledReason);
    else if (controls.some((control) => needsIntent(ensemble, control))) askControl(...controls);
    else void send(ensemble, controls);
  };
  return { act: itemFor, disabledReason, fault, isSending: isPending };
}
