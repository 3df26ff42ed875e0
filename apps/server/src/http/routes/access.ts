import type { AccessPage } from '@vivarium/contract';
import { getAccessRules, isAllowed } from '../../auth/access/access-rules.ts';
import { explainDecision, rowsOf, whoIs } from '../../auth/access/explain.ts';
import type { PeopleStore } from '../../auth/access/people.ts';
import type { TeamLogin } from '../../auth/login/team-login.ts';
import { noRight } from '../../base/faults.ts';
import type { EnsembleAuthorizer, Person } from '../../base/principal.ts';
import type { TeamSettings } from '../../base/team-settings.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import { searchAudit } from '../../storage/audit/audit-search.ts';
import { implementRoutes, type Routes } from './implement.ts';

const ACTIONS_MAX = 6;
const NO_LINES: AccessPage = { who: null, rows: [], lines: [], answer: null, actions: [], people: [] };

interface AccessRouteDeps {
  readonly team: TeamSettings | null;
  readonly people: PeopleStore | null;
  readonly login: Pick<TeamLogin, 'accounts'> | null;
  readonly may: EnsembleAuthorizer;
  readonly audit: AuditLog;
}

export const accessRoutes = ({ team, people, login, may, audit }: AccessRouteDeps): Routes =>
  implementRoutes('access', {
    'GET /api/server/access': async ({ principal, query }) => {
      const reader = principal.person;
      if (team === null || people === null) return NO_LINES;
      const current = team.current();
      const isAdmin = may(principal, 'admin');
      if (query.who !== undefined && query.who !== reader?.id && !isAdmin) throw noRight('admin');
      const requested: Person | undefined =
        query.who === undefined || query.who === reader?.id
          ? reader
          : (people.all.find(({ id }) => id === query.who) ?? unknown(query.who));
      const others = isAdmin ? people.all.map(({ id, name }) => ({ id, name })) : [];
      if (requested === undefined) return { ...NO_LINES, people: others };
      const mayView = (name: string): boolean =>
        reader === undefined || isAllowed(current, reader, 'view', name, undefined);
      // Search only the newest part of the audit log, so that the request stays fast.
      const { records } = await searchAudit(
        audit.path,
        { who: requested.id, partial: 'true', shows: (line) => audit.ensemblesOf(line).every(mayView) },
        () => false,
      );
      const { right, on, at } = query;
      const ensemble = on ?? current.ensembles[0]?.name;
      const context = {
        people: people.all,
        accounts: login?.accounts.usable().map(({ name }) => name),
        isHere: people.isHere.bind(people),
        showsSeen: reader === undefined || isAllowed(current, reader, 'operate', ensemble ?? null, undefined),
      };
      return {
        who: whoIs(current, requested),
        rows: rowsOf(current, requested),
        lines: getAccessRules(current, requested).map(({ to, on: ensembles, below, ...rest }) => ({
          ...rest,
          to: [...to],
          on: [...ensembles],
          below: [...below],
        })),
        answer:
          right === undefined || ensemble === undefined
            ? null
            : explainDecision(current, requested, { right, ensemble, path: at }, context),
        actions: records.slice(0, ACTIONS_MAX),
        people: others,
      };
    },
  });

/** Creates a `Person` for a user with no recorded sign-in. The user's groups are unknown, so the list is empty. */
const unknown = (id: string): Person => ({ id, name: id.slice(id.indexOf(':') + 1), groups: [] });
