import type { Fault, LocalText } from '@vivarium/contract';
import { createStore } from '../store.ts';

export interface ConfirmationPrompt {
  /** The error with which the server asks for the confirmation. */
  readonly fault: Fault;
  readonly title: LocalText;
  readonly answer: (isConfirmed: boolean) => void;
}

/** The write that is waiting for the user's confirmation, if any. */
export const confirmationPrompt = createStore<ConfirmationPrompt | null>(null);

let lastAnswer: Promise<boolean> = Promise.resolve(false);

/** Resolves to whether the user confirms. Concurrent writes are confirmed one at a time. */
export function askToConfirm(fault: Fault, title: LocalText): Promise<boolean> {
  lastAnswer = lastAnswer
    .then(() => new Promise<boolean>((answer) => confirmationPrompt.set({ fault, title, answer })))
    .finally(() => confirmationPrompt.set(null));
  return lastAnswer;
}
