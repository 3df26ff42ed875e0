import type { GuardBody, UndoBody } from '@vivarium/contract';
import { post } from '../wire/call.ts';

export const guardApi = {
  change: (body: GuardBody) => post('/api/guard', body),
  undo: (body: UndoBody) => post('/api/undo', body),
};
