import { type BackupsView, ROUTES } from '@vivarium/contract';
import { type MaskDeps, mayCopy, permitCopy } from '../../auth/access/masks.ts';
import type { BackupService } from '../../backups/backup-service.ts';
import type { Principal } from '../../base/principal.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface BackupRouteDeps extends Pick<MaskDeps, 'rules' | 'may'> {
  readonly backups: BackupService;
}

export function backupRoutes(deps: BackupRouteDeps): Routes {
  const { backups } = deps;
  const viewFor = async (principal: Principal): Promise<BackupsView> => ({
    ...(await backups.view()),
    mayDownload: mayCopy(deps, '/', principal),
  });
  return implementRoutes('backups', {
    'GET /api/backups': ({ principal }) => viewFor(principal),
    'GET /api/backups/file': async (request, reply) => {
      const { id } = request.query;
      permitCopy(deps, '/', request.principal);
      const archive = await backups.download(id, authorOf(request));
      // Fastify does not close the stream if the client has left during the fetch.
      if (reply.raw.destroyed) archive.destroy();
      return reply
        .type(ROUTES.backups['GET /api/backups/file'].gives)
        .header('content-disposition', `attachment; filename="${id}.tar.gz"`)
        .header('content-security-policy', 'sandbox')
        .send(archive);
    },
    'POST /api/backups/start': async (request) => {
      await backups.start(request.body.source, authorOf(request));
      return viewFor(request.principal);
    },
    'POST /api/backups/pin': async (request) => {
      await backups.pin(request.body.id, request.body.isPinned, authorOf(request));
      return viewFor(request.principal);
    },
    'POST /api/backups/accept': async (request) => {
      await backups.accept(request.body.id, authorOf(request));
      return viewFor(request.principal);
    },
    'POST /api/backups/delete': async (request) => {
      await backups.remove(request.body.id, authorOf(request));
      return viewFor(request.principal);
    },
  });
}
