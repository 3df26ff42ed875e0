import { loadQuery, loadView } from '../clients/load.ts';
import {
  blastRadius,
  closeSessionBody,
  closeSessionResult,
  sessionIds,
  sessionIdsQuery,
  sessionList,
  sessionQuery,
} from '../clients/session.ts';
import { sessionPage, sessionPageBody } from '../clients/session-page.ts';
import { watchList, watchQuery, znodeSessions } from '../clients/watch.ts';
import { wordQuery, wordView } from '../ensemble/words.ts';
import { nodeQuery } from '../tree/node.ts';
import type { RouteTable } from './route.ts';

/** Routes for sessions, their load, watches and four-letter commands. */
export const sessionsRoutes = {
  'GET /api/sessions': { right: 'view', response: sessionList },
  'POST /api/sessions/page': {
    right: 'view',
    body: sessionPageBody,
    response: sessionPage,
    isOnFirstScreen: true,
  },
  'GET /api/sessions/blast': { right: 'view', query: sessionQuery, response: blastRadius },
  'GET /api/sessions/of': { right: 'view', query: nodeQuery, response: znodeSessions },
  'GET /api/sessions/ids': { right: 'view', query: sessionIdsQuery, response: sessionIds },
  'POST /api/sessions/close': {
    right: 'operate',
    isPublic: true,
    body: closeSessionBody,
    response: closeSessionResult,
  },
  'GET /api/load': { right: 'view', query: loadQuery, response: loadView },
  'GET /api/watches': { right: 'view', query: watchQuery, response: watchList },
  'GET /api/words': { right: 'view', query: wordQuery, response: wordView },
} satisfies RouteTable;
