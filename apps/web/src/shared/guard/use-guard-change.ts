import type { GuardBody, GuardView } from '@vivarium/contract';
import { changeGuardMutation } from '../api/guard.ts';
import { type Submission, useSubmit } from '../api/use-submit.ts';
import { live } from '../stores/live.ts';

/** Changes the write protection, and shows the new state at once, before the WebSocket reports it. */
export function useGuardChange(): Submission<GuardView, GuardBody> {
  return useSubmit(
    { ...changeGuardMutation, onSuccess: (guard) => live.set({ ...live.get(), guard }) },
    { isConcurrent: true },
  );
}
