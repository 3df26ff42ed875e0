import type { GuardBody, GuardView } from '@vivarium/contract';
import { post } from '../http/call.ts';

/** Changes the write protection. Call it through `useGuardChange`, which puts the result into the live store. */
export const changeGuard = (body: GuardBody): Promise<GuardView> => post('/api/guard', body);
