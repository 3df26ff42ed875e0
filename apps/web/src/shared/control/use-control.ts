import type { ControlBody, EnsembleView, Fault } from '@vivarium/contract';
import { useState } from 'react';
import { say } from '../ui/toast.ts';
import { api } from '../wire/api.ts';
import { faultOf } from '../wire/fault.ts';
import { askControl } from './ask-control.ts';
import { controlText, isRunning } from './effect.ts';
import { type ControlTranslate, useControlTexts } from './en.ts';

/** Returns whether an action needs confirmation, because it stops, disconnects or delays something. */
export function needsIntent(ensemble: EnsembleView, control: ControlBody): boolean {
  if (control.action === 'restart') return isRunning(ensemble, control.member);
  return ['kill', 'pause', 'isolate', 'cut', 'handOver'].includes(control.action);
}

/**
 * Sends actions on members or links (kill, pause, cut) to the server one by one, then shows a success message. If an
 * action is rejected, stops and returns the error; otherwise returns null.
 */
export async function sendControls(
  ensemble: EnsembleView,
  controls: readonly ControlBody[],
  ct: ControlTranslate,
): Promise<Fault | null> {
  // Build the success message from the state that the members had before the actions.
  const did = (ms: number): string => controlText('did', ensemble, controls, ct, ms);
  let gapMs = 0;
  try {
    for (const control of controls) gapMs = (await api.control(control)).gapMs ?? 0;
  } catch (error) {
    return faultOf(error);
  }
  say(did(Math.ceil(gapMs)));
  return null;
}

/** Provides `act`, which sends harmless actions immediately and asks for confirmation of disruptive ones. */
export function useControl(ensemble: EnsembleView) {
  const ct = useControlTexts();
  const [fault, setFault] = useState<Fault | null>(null);
  const [isSending, setSending] = useState(false);
  const act = (...controls: readonly ControlBody[]): void => {
    setFault(null);
    if (controls.some((control) => needsIntent(ensemble, control))) {
      askControl(...controls);
      return;
    }
    setSending(true);
    void sendControls(ensemble, controls, ct).then((refused) => {
      setFault(refused);
      setSending(false);
    });
  };
  return { act, fault, isSending };
}
