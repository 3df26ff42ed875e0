import type { Fault } from '@vivarium/contract';
import { createStore } from '../store.ts';

export interface LargeWritePrompt {
  /** The LIMIT_UNKNOWN that names the members. */
  readonly fault: Fault;
  readonly answer: (isConfirmed: boolean) => void;
}

/** The write that is waiting for the user's confirmation, if any. */
export const largeWritePrompt = createStore<LargeWritePrompt | null>(null);

let lastAnswer: Promise<boolean> = Promise.resolve(false);

/** Resolves to whether the user confirms. Concurrent writes are confirmed one at a time. */
export function confirmLargeWrite(fault: Fault): Promise<boolean> {
  lastAnswer = lastAnswer.then(() => showPrompt(fault));
  return lastAnswer;
}

async function showPrompt(fault: Fault): Promise<boolean> {
  const isConfirmed = await new Promise<boolean>((answer) => largeWritePrompt.set({ fault, answer }));
  largeWritePrompt.set(null);
  return isConfirmed;
}
