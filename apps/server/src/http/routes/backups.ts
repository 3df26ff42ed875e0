import { storesSecrets } from '@vivarium/applications';
import { type BackupsView, backupMoment, ROUTES } from '@vivarium/contract';
import { nullIf } from '@vivarium/platform';
import type { MaskDeps } from '../../auth/access/masks.ts';
import { requireReveal, visibilityOf } from '../../auth/access/visibility.ts';
import type { CurrentBackups } from '../../backups/current-backups.ts';
import { holdsMasked } from '../../backups/holds-masked.ts';
import { FaultError } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import type { PastTreeReader } from '../../history/past/open-past.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface BackupRouteDeps extends Pick<MaskDeps, 'rules' | 'may'> {
  readonly backups: CurrentBackups;
  readonly past: Pick<PastTreeReader, 'treeAt'>;
}

/**
 * Refuses a download without the right `reveal` unless the backup is known to have no masked value. The secrets of
 * applications can be at any path, so it is searched for them.
 *
 * @throws NO_RIGHT
 */
async function permitDownload(deps: BackupRouteDeps, id: string, principal: Principal): Promise<void> {
  const { mayHideAny, maySeeFindings, hadMask } = visibilityOf(deps, principal, {});
  if (!mayHideAny()) return;
  requireReveal(maySeeFindings({ usesMasked: false }, '/'));
  const tree = await deps.past.treeAt(backupMoment(id)).catch(nullIf(FaultError));
  requireReveal(tree !== null && !(await holdsMasked(tree, hadMask)));
}

export function backupRoutes(deps: BackupRouteDeps): Routes {
  const { backups } = deps;
  const viewFor = async (principal: Principal): Promise<BackupsView> => {
    const view = await backups.service.view();
    const { masksBelow, masksNamesBelow } = deps.rules();
    const hasSecrets = view.backups.some(({ applications }) => applications.some(storesSecrets));
    const isMasked = (hasSecrets ? masksBelow : masksNamesBelow)('/');
    return { ...view, mayDownload: !isMasked || deps.may(principal, 'reveal') };
  };
  return implementRoutes('backups', {
    'GET /api/backups': ({ principal }) => viewFor(principal),
    'GET /api/backups/file': async (request, reply) => {
      const { id } = request.query;
      await permitDownload(deps, id, request.principal);
      const archive = await backups.service.download(id, authorOf(request));
      // Fastify does not close the stream if the client has left during the fetch.
      if (reply.raw.destroyed) archive.destroy();
      return reply
        .type(ROUTES.backups['GET /api/backups/file'].gives)
        .header('content-disposition', `attachment; filename="${id}.tar.gz"`)
        .header('content-security-policy', 'sandbox')
        .send(archive);
    },
    'POST /api/backups/start': async (request) => {
      await backups.service.start(request.body.source, authorOf(request));
      return viewFor(request.principal);
    },
    'POST /api/backups/pin': async (request) => {
      await backups.service.pin(request.body.id, request.body.isPinned, authorOf(request));
      return viewFor(request.principal);
    },
    'POST /api/backups/accept': async (request) => {
      await backups.service.accept(request.body.id, authorOf(request));
      return viewFor(request.principal);
    },
    'POST /api/backups/schedule': (request) => backups.saveSchedule(request.body, authorOf(request)),
    'POST /api/backups/delete': async (request) => {
      await backups.service.remove(request.body.id, authorOf(request));
      return viewFor(request.principal);
    },
  });
}
