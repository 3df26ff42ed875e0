import type { GuardBody, GuardView } from '@vivarium/contract';
import { changeGuardMutation } from '../api/guard.ts';
import { type Submission, useSubmit } from '../api/use-submit.ts';
import { live, noteGuard } from '../stores/live.ts';

/** Changes the write protection, and shows the new state at once, before the WebSocket reports it. */
export function useGuardChange(): Submission<GuardView, GuardBody> {
  return useSubmit(
    {
      ...changeGuardMutation,
      onMutate: () => live.get().guard,
      onSuccess: (guard, _, before) => noteGuard(guard, before),
    },
    { isConcurrent: true },
  );
}
