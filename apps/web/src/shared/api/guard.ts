import { postMutation } from '../wire/call.ts';

/** Changes the write protection. Run it with `useGuardChange`, which puts the result into the live store. */
export const changeGuardMutation = postMutation('/api/guard');
