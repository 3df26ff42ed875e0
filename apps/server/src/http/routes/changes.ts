import type { MaskDeps } from '../../auth/access/masks.ts';
import { recordReveal } from '../../auth/access/record-reveal.ts';
import { visibilityOf } from '../../auth/access/visibility.ts';
import { type ChangeSource, pollChanges } from '../../features/changes/poll-changes.ts';
import type { StreamHub } from '../../stream/hub.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';
import type { ReadersDeps } from './readers-at.ts';

interface ChangeRouteDeps extends MaskDeps, Pick<ReadersDeps, 'lastReaders'> {
  readonly hub: StreamHub;
  readonly viewModel: Pick<ChangeSource, 'view'>;
}

export const changeRoutes = (deps: ChangeRouteDeps): Routes =>
  implementRoutes('changes', {
    'GET /api/changes': async (request) => {
      const { query, principal } = request;
      const { permitReveal } = visibilityOf(deps, principal);
      const { reader, unmasked } = await deps.lastReaders();
      const revealed = new Set<string>();
      const read: ChangeSource['read'] = (path) => {
        if (query.reveal !== 'true' || !permitReveal(path)) return reader.node(path);
        revealed.add(path);
        return unmasked.node(path);
      };
      const result = await pollChanges({ hub: deps.hub, view: () => deps.viewModel.view(), read }, query);
      const sent = result.changes.filter(({ path, node }) => typeof node !== 'string' && revealed.has(path));
      if (sent.length > 0)
        await recordReveal(deps, [...new Set(sent.map(({ path }) => path))], authorOf(request));
      return result;
    },
  });
