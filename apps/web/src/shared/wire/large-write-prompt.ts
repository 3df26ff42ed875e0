import type { Fault } from '@vivarium/contract';
import { createStore } from '../store.ts';

export interface LargeWritePrompt {
  /** The LIMIT_UNKNOWN that names the members. */
  readonly fault: Fault;
  readonly answer: (isConfirmed: boolean) => void;
}

/** The write that is waiting for the user's confirmation, if any. */
export const largeWritePrompt = createStore<LargeWritePrompt | null>(null);

/** Resolves to whether the user confirms. */
export async function confirmLargeWrite(fault: Fault): Promise<boolean> {
  const isConfirmed = await new Promise<boolean>((answer) => largeWritePrompt.set({ fault, answer }));
  largeWritePrompt.set(null);
  return isConfirmed;
}
