import { omitUnset } from '@vivarium/platform';
import type { DashboardOptions } from '@vivarium/server';
import { type FlagValues, portFrom } from './flag.ts';
import { UsageError } from './usage-error.ts';

/** Flags of the commands that serve a page to one user. */
export const PAGE_FLAGS = {
  port: { value: '8080', parse: portFrom(0), help: 'dashboard port (default: 8080 or the next free port)' },
  open: { help: 'open the dashboard in your browser' },
  host: {
    value: '0.0.0.0',
    help: 'address to listen on; requires --published-on-loopback (default: 127.0.0.1)',
  },
  'published-on-loopback': {
    help: 'confirm that this is a container whose port is published only on the loopback address',
  },
} as const;

/** @throws UsageError */
export function pageOptionsOf(flags: FlagValues<typeof PAGE_FLAGS>): DashboardOptions {
  const { port, host = '127.0.0.1' } = flags;
  const isPublishedOnLoopback = host === '0.0.0.0' ? flags['published-on-loopback'] : undefined;
  if (host !== '127.0.0.1' && !isPublishedOnLoopback)
    throw new UsageError(
      `--host ${host}: the dashboard listens only on 127.0.0.1. In a container whose port is published only on the loopback ` +
        'address, use --host 0.0.0.0 --published-on-loopback',
    );
  return omitUnset<DashboardOptions>({ port, isPublishedOnLoopback });
}
