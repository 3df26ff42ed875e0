import type { Fault, WriteGuard } from '@vivarium/contract';
import { createStore } from '../store.ts';

export interface ConfirmationPrompt {
  /** The error with which the server asks for the confirmation. */
  readonly fault: Fault;
  readonly answer: (isConfirmed: boolean) => void;
}

/** The write that is waiting for the user's confirmation, if any. */
export const confirmationPrompt = createStore<ConfirmationPrompt | null>(null);

/** Returns the `guard` fields that confirm a write which failed with `fault`; null if this prompt cannot confirm it. */
export function confirmationOf({ code, about = '' }: Fault): WriteGuard | null {
  if (code === 'LIMIT_UNKNOWN') return { uncheckedMembers: about.split(', ') };
  if (code === 'HARMS_APPLICATION') return { harmful: true };
  return code === 'UNMASKS' ? { unmask: true } : null;
}

let lastAnswer: Promise<boolean> = Promise.resolve(false);

/** Resolves to whether the user confirms. Concurrent writes are confirmed one at a time. */
export function askToConfirm(fault: Fault): Promise<boolean> {
  lastAnswer = lastAnswer.then(() => showPrompt(fault));
  return lastAnswer;
}

async function showPrompt(fault: Fault): Promise<boolean> {
  const isConfirmed = await new Promise<boolean>((answer) => confirmationPrompt.set({ fault, answer }));
  confirmationPrompt.set(null);
  return isConfirmed;
}
