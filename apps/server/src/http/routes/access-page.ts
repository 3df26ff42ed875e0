import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { type AccessPage, accessPage, accessQuery } from '@vivarium/contract';
import { answer, rowsOf, whoIs } from '../../auth/access/explain.ts';
import { isAllowed, linesOf } from '../../auth/access/lines.ts';
import { refuse } from '../../base/faults.ts';
import type { Person } from '../../base/principal.ts';
import type { ServerDeps } from '../../main/deps.ts';
import { searchAudit } from '../../storage/audit/audit-search.ts';

const ACTIONS_MAX = 6;
const NO_LINES: AccessPage = { who: null, rows: [], lines: [], answer: null, actions: [], people: [] };

/** Route /api/server/access: what somebody may do, and why. Only admins may ask about others. */
export const accessPageRoutes =
  ({ team, people, may, audit }: ServerDeps): FastifyPluginAsyncTypebox =>
  async (app) => {
    app.get(
      '/access',
      { config: { right: 'view' }, schema: { querystring: accessQuery, response: { 200: accessPage } } },
      async ({ principal, query }) => {
        const reader = principal.person;
        if (team === null || people === null) return NO_LINES;
        const now = team.current();
        const isAdmin = may(principal, 'admin');
        if (query.who !== undefined && query.who !== reader?.id && !isAdmin)
          throw refuse('NO_RIGHT', { about: 'admin' });
        const asked: Person | undefined =
          query.who === undefined || query.who === reader?.id
            ? reader
            : (people.all.find(({ id }) => id === query.who) ?? unknown(query.who));
        const others = isAdmin ? people.all.map(({ id, name }) => ({ id, name })) : [];
        if (asked === undefined) return { ...NO_LINES, people: others };
        // Search only the newest part of the audit log, so that the request stays fast.
        const { records } = await searchAudit(audit.path, { who: asked.id, partial: 'true' }, () => false);
        const { right, on, at } = query;
        const ensemble = on ?? now.ensembles[0]?.name;
        const known = {
          people: people.all,
          isHere: people.isHere.bind(people),
          showsSeen: reader === undefined || isAllowed(now, reader, 'operate', ensemble ?? null, undefined),
        };
        return {
          who: whoIs(now, asked),
          rows: rowsOf(now, asked),
          lines: linesOf(now, asked).map(({ role, to, on: ensembles, below, line }) => ({
            role,
            to: [...to],
            on: [...ensembles],
            below: [...below],
            line,
          })),
          answer:
            right === undefined || ensemble === undefined
              ? null
              : answer(now, asked, { right, ensemble, path: at }, known),
          actions: records.slice(0, ACTIONS_MAX),
          people: others,
        };
      },
    );
  };

/** Creates a `Person` for a user with no recorded sign-in. The user's groups are unknown, so the list is empty. */
const unknown = (id: string): Person => ({ id, name: id.slice(id.indexOf(':') + 1), groups: [] });
