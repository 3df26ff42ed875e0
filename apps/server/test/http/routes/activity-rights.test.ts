import Fastify from 'fastify';
import { expect, it, vi } from 'vitest';
import { activityRoutes } from '../../../src/http/routes/activity.ts';

it.each([
  { readsAudit: true, countOwn: 'true' },
  { readsAudit: false, countOwn: undefined },
])(
  'leaves edits out of the events only for readers of the audit log: $readsAudit',
  async ({ readsAudit, countOwn }) => {
    const page = vi.fn();
    const app = Fastify();
    await app.register(
      activityRoutes({ activity: { page } as never, aliases: {} as never, may: () => readsAudit }),
    );
    page.mockRejectedValue(new Error('no events'));
    await app.inject('/api/activity?from=0&to=1&countOwn=true');
    await app.close();
    expect(page.mock.calls).toEqual([[{ from: '0', to: '1', countOwn }]]);
  },
);
