import type { Author } from '../../base/author.ts';
import { detailsOf } from '../../features/applications/views/details.ts';
import { backlogRows, processRows, unitRows } from '../../features/applications/views/rows.ts';
import type { SessionPages } from '../../features/sessions/session-pages.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import { impactOf } from '../../writes/guard/harm-check.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, implementSomeRoutes, type Routes, type SomeHandlers } from './implement.ts';
import { type ReadersDeps, readersAt } from './readers-at.ts';

interface ReadingDeps extends ReadersDeps {
  readonly aliases: Pick<SessionAliases, 'of'>;
  readonly sessionPages?: Pick<SessionPages, 'members'>;
}

interface ApplicationDeps extends ReadingDeps {
  readonly audit: Pick<AuditLog, 'beginControl' | 'end'>;
  readonly connection: () => string;
}

function readingHandlers(deps: ReadingDeps) {
  const stateOf = async ({ id, at }: { id: string; at?: string }) =>
    (await readersAt(deps, at)).applications.state(id);
  return {
    'GET /api/applications': async ({ query }) => (await readersAt(deps, query.at)).applications.list(),
    'GET /api/applications/details': async ({ query }) => detailsOf(await stateOf(query)),
    async 'GET /api/applications/processes'({ query }) {
      const members = query.at === undefined ? deps.sessionPages?.members() : undefined;
      return processRows(await stateOf(query), query, {
        aliasOf: (session) => deps.aliases.of(session),
        memberOf: (alias) => members?.get(alias) ?? null,
      });
    },
    'GET /api/applications/units': async ({ query }) => unitRows(await stateOf(query), query),
    'GET /api/applications/backlogs': async ({ query }) => backlogRows(await stateOf(query), query),
    'GET /api/applications/meaning': async ({ query: { path, at } }) =>
      impactOf(path, await (await readersAt(deps, at)).applications.meanings(path)),
  } satisfies SomeHandlers<'applications'>;
}

export const applicationReadingRoutes = (deps: ReadingDeps): Routes =>
  implementSomeRoutes('applications', readingHandlers(deps));

export const applicationRoutes = (deps: ApplicationDeps): Routes =>
  implementRoutes('applications', {
    ...readingHandlers(deps),
    async 'POST /api/applications/forget'(request) {
      const { id, process } = request.body;
      const { applications } = await deps.lastReaders();
      const about = process === undefined ? id : `${id} ${process}`;
      await audited(deps, { op: 'forget', about }, authorOf(request), () => applications.forget(id, process));
      return detailsOf(await applications.state(id));
    },
    async 'POST /api/applications/unforget'(request) {
      const { id } = request.body;
      const { applications } = await deps.lastReaders();
      await audited(deps, { op: 'unforget', about: id }, authorOf(request), () => applications.unforget(id));
      return { id };
    },
  });

async function audited(
  { audit, connection }: ApplicationDeps,
  what: { readonly op: 'forget' | 'unforget'; readonly about: string },
  { who, from }: Author,
  change: () => Promise<void>,
): Promise<void> {
  const record = await audit.beginControl({
    who,
    from,
    connection: connection(),
    ...what,
    members: [],
    forMs: null,
  });
  let outcome = 'failed';
  try {
    await change();
    outcome = 'ok';
  } finally {
    await audit.end([[record, outcome]]);
  }
}
