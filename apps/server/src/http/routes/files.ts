import type { CopyPart, OpenedCopyView } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import type { FilesCheck } from '../../health/files/files-check.ts';
import { filesReport } from '../../health/report/files-report.ts';
import { implementRoutes, type Routes } from './implement.ts';
import { sendReport } from './send-report.ts';

interface FilesRouteDeps {
  /** Describes the copy that this dashboard shows, and starts to read a part of it. */
  readonly openedCopy?: (read?: CopyPart) => Promise<OpenedCopyView>;
  /** Only the dashboard of opened files has it. */
  readonly filesCheck?: FilesCheck;
}

export function filesRoutes({ filesCheck, openedCopy }: FilesRouteDeps): Routes {
  const check = () => {
    if (filesCheck === undefined) throw apiError('NOT_FOUND');
    return filesCheck;
  };
  return implementRoutes('files', {
    'GET /api/files': () => check().view,
    'GET /api/files/copy': ({ query }) => {
      if (openedCopy === undefined) throw apiError('NOT_FOUND');
      return openedCopy(query.read);
    },
    'GET /api/files/report': async ({ query: { format, language = 'en' } }, reply) =>
      sendReport(reply, filesReport(await check().result(), language), format, language),
    'GET /api/files/repair-plan': ({ query }) =>
      check().plan(query.copy, query.without?.match(/[^,]+/g) ?? []),
    'POST /api/files/repair': ({ body }) => check().repair(body),
  });
}
