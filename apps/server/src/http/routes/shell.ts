import type { ShellSessions } from '../../writes/shell/shell-sessions.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

/** Writes from the shell go through the same safety checks as all other writes. */
export const shellRoutes = ({ shells }: { readonly shells: ShellSessions }): Routes =>
  implementRoutes('shell', {
    'POST /api/shell': (request) => shells.run(request.body, authorOf(request, request.body.guard)),
    'POST /api/shell/complete': (request) =>
      shells.complete(request.body.session, request.body.text, authorOf(request)),
    'POST /api/shell/close': async (request) => {
      await shells.leave(request.body.session, authorOf(request));
      return {};
    },
    'POST /api/shell/events': async (request) => ({
      lines: await shells.events(request.body.session, authorOf(request)),
    }),
  });
