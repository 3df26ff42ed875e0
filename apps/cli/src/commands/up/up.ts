import { startDashboard } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { servePage, urlPrinter } from '../../terminal/serve-page.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';
import { upOptionsOf } from './up-flags.ts';

export async function run({ flags }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const print = flags.json ? terminal.notify : urlPrinter(terminal);
  const dashboard = await startDashboard({ ...upOptionsOf(flags), signal: terminal.catchStop(), print });
  if (dashboard.testAccess !== null) terminal.printJson(dashboard.testAccess);
  return servePage(dashboard, flags.open === true, terminal);
}
