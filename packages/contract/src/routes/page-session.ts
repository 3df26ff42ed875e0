import Type from 'typebox';
import { leaveResult } from '../access/me.ts';
import { ticketResult } from '../stream.ts';
import type { RouteTable } from './route.ts';

/** The health probe, signing out, and tickets for requests that cannot carry a header. */
export const pageSessionRoutes = {
  'GET /healthz': {
    right: 'open',
    isPublic: true,
    response: Type.Object({ status: Type.Literal('ok') }),
    isForProbes: true,
  },
  'POST /api/leave': { right: 'view', response: leaveResult },
  'POST /api/ticket': { right: 'view', isPublic: true, response: ticketResult, isOnFirstScreen: true },
} satisfies RouteTable;
