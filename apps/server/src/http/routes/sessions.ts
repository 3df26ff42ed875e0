import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import {
  blastRadius,
  closeSessionBody,
  closeSessionResult,
  findSessionsBody,
  foundSessions,
  nodeQuery,
  sessionList,
  sessionQuery,
  watchList,
  watchQuery,
  wordQuery,
  wordView,
  znodeSessions,
} from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import { refuse } from '../../base/faults.ts';
import type { Deps } from '../../main/deps.ts';
import { answerPairs } from '../../source/four-letter/answer-pairs.ts';
import { adminPairs, withoutAdminIds, withoutIds } from '../../source/four-letter/command-answer.ts';
import { authorOf } from './author-of.ts';

/** Four-letter commands that list every watch or session, which is slow on a busy member. */
const COSTLY_WORDS: ReadonlySet<string> = new Set(['wchp', 'wchc', 'dump']);

/**
 * Routes /api/sessions, /api/watches and /api/words (four-letter commands). They return what the members report about
 * their clients and themselves.
 */
export const sessionRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    const view = { right: 'view' } as const;
    const mayEnd = (request: FastifyRequest): boolean => deps.may(request.principal, 'operate');
    app.get('/sessions', { config: view, schema: { response: { 200: sessionList } } }, (request) =>
      deps.sessions.list(mayEnd(request)),
    );
    app.get(
      '/sessions/blast',
      { config: view, schema: { querystring: sessionQuery, response: { 200: blastRadius } } },
      (request) => deps.sessions.blast(request.query.alias, mayEnd(request)),
    );
    app.get(
      '/sessions/of',
      { config: view, schema: { querystring: nodeQuery, response: { 200: znodeSessions } } },
      (request) => deps.sessions.ofZnode(request.query.path),
    );
    app.post(
      '/sessions/find',
      { config: view, schema: { body: findSessionsBody, response: { 200: foundSessions } } },
      (request) => deps.sessions.find(request.body),
    );
    app.post(
      '/sessions/close',
      {
        config: { right: 'operate' },
        schema: { body: closeSessionBody, response: { 200: closeSessionResult } },
      },
      (request) => {
        const { alias, guard } = request.body;
        return deps.sessions.close(alias, authorOf(request, guard));
      },
    );
    app.get(
      '/watches',
      { config: view, schema: { querystring: watchQuery, response: { 200: watchList } } },
      (request) => deps.sessions.watches(request.query),
    );
    app.get(
      '/words',
      { config: view, schema: { querystring: wordQuery, response: { 200: wordView } } },
      async (request) => {
        const { word } = request.query;
        const member = Number(request.query.member);
        if (COSTLY_WORDS.has(word) && !deps.may(request.principal, 'inspect'))
          throw refuse('NO_RIGHT', { about: 'inspect' });
        const asked = await deps.words.ask(member, word);
        if (asked === null) throw refuse('NO_SUCH_MEMBER');
        const { answer, admin, line } = asked;
        const base = {
          member,
          word,
          readAtMs: deps.wallMs(),
          line,
        };
        // Real session ids are shown only to users who may end sessions. Other users see aliases.
        const isWhole = mayEnd(request);
        const aliasOf = (id: bigint): string => deps.aliases.of(id);
        if (admin !== null) {
          const raw = isWhole ? admin.raw : withoutAdminIds(admin.raw, word, aliasOf);
          return { ...base, raw, pairs: adminPairs(word, admin), cause: null, reason: null, url: admin.url };
        }
        if (answer.outcome !== 'text') {
          const { cause, reason } = answer;
          return { ...base, raw: null, pairs: [], cause, reason };
        }
        const raw = isWhole ? answer.text : withoutIds(answer.text, word, aliasOf);
        return { ...base, raw, pairs: answerPairs(word, answer.text), cause: null, reason: null };
      },
    );
  };
