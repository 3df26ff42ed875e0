import type { GuardBody, GuardView } from '@vivarium/contract';
import { changeGuard } from '../api/guard.ts';
import { type Submission, useSubmit } from '../api/use-submit.ts';
import { noteGuard } from '../stores/stream-store.ts';

/** Changes the write protection, and shows the new state at once, before the WebSocket reports it. */
export function useGuardChange(): Submission<GuardView, GuardBody> {
  return useSubmit({ mutationFn: (body) => noteGuard(() => changeGuard(body)) }, { isConcurrent: true });
}
