import Type from 'typebox';
import {
  shellBody,
  shellCompleteBody,
  shellCompletions,
  shellEvents,
  shellEventsBody,
  shellResult,
} from '../writes/shell.ts';
import type { RouteTable } from './route.ts';

/** Request body limit: a command line with 1 MB of znode data, plus headroom. */
const BODY_BYTES = 2 * 1_048_576;

/** Commands of zkCli.sh. The routes need only the `view` right, but each command declares the right that it needs. */
export const shellRoutes = {
  'POST /api/shell': {
    right: 'view',
    isPublic: true,
    mayWrite: true,
    body: shellBody,
    response: shellResult,
    bodyLimit: BODY_BYTES,
    timeout: 'shell',
  },
  'POST /api/shell/complete': { right: 'view', body: shellCompleteBody, response: shellCompletions },
  'POST /api/shell/events': {
    right: 'view',
    body: shellEventsBody,
    response: shellEvents,
    timeout: 'patient',
  },
  // Ends a session at once, with its ephemeral znodes and watches.
  'POST /api/shell/close': { right: 'view', body: shellEventsBody, response: Type.Object({}) },
} satisfies RouteTable;
