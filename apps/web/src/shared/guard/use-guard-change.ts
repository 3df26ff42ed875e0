import type { GuardBody, GuardView } from '@vivarium/contract';
import { changeGuardMutation } from '../api/guard.ts';
import { type Submission, useSubmit } from '../api/use-submit.ts';
import { live } from '../stores/live.ts';

let lastAnswer: GuardView | undefined;

/** Changes the write protection, and shows the new state at once, before the WebSocket reports it. */
export function useGuardChange(): Submission<GuardView, GuardBody> {
  return useSubmit(
    {
      ...changeGuardMutation,
      onMutate: () => live.get().guard,
      onSuccess(guard, _, before) {
        // What the WebSocket has reported since the request can be newer than this answer.
        if (![before, lastAnswer].includes(live.get().guard)) return;
        lastAnswer = guard;
        live.set({ ...live.get(), guard });
      },
    },
    { isConcurrent: true },
  );
}
