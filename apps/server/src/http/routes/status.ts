import { statusChangesOf } from '../../health/report/status-changes.ts';
import { StopChecker } from '../../health/report/stop-checker.ts';
import { untilDiscovered } from '../../health/report/until-discovered.ts';
import type { Status } from '../../source/source.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface StatusRouteDeps {
  readonly status: Status;
  readonly wallMs: () => number;
}

export function statusRoutes({ status, wallMs }: StatusRouteDeps): Routes {
  const checker = new StopChecker(status);
  return implementRoutes('status', {
    'GET /api/status/stop': ({ query }) => checker.check(query.member),
    'GET /api/status/changes': async ({ query }) => {
      if (query.sinceMs === undefined) await untilDiscovered(status);
      const nowMs = Math.floor(wallMs());
      return { nowMs, ...statusChangesOf(status.viewModel, Number(query.sinceMs ?? nowMs)) };
    },
  });
}
