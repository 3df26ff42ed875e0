import type { Fault } from '@vivarium/contract';
import { createStore } from '../store.ts';

export interface LargeWritePrompt {
  /** The LIMIT_UNKNOWN that names the members. */
  readonly fault: Fault;
  readonly answer: (isConfirmed: boolean) => void;
}

/** The write that is waiting for the user's confirmation, if any. */
export const largeWritePrompt = createStore<LargeWritePrompt | null>(null);

/** Resolves to whether the user confirms. A second write is declined, so that an answer applies to what was shown. */
export async function confirmLargeWrite(fault: Fault): Promise<boolean> {
  if (largeWritePrompt.get() !== null) return false;
  const isConfirmed = await new Promise<boolean>((answer) => largeWritePrompt.set({ fault, answer }));
  largeWritePrompt.set(null);
  return isConfirmed;
}
