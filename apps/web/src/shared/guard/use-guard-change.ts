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
        // Drop the answer if the WebSocket has reported a state since the request, because that state can be newer.
        if (![before, lastAnswer].includes(live.get().guard)) return;
        lastAnswer = guard;
        live.set({ ...live.get(), guard });
      },
    },
    { isConcurrent: true },
  );
}
