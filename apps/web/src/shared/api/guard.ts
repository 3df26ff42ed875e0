import { mutationOptions } from '@tanstack/react-query';
import type { GuardBody } from '@vivarium/contract';
import { post } from '../wire/call.ts';

/** Changes the write protection. Run it with `useGuardChange`, which puts the result into the live store. */
export const changeGuardMutation = mutationOptions({
  mutationFn: (body: GuardBody) => post('/api/guard', body),
});
