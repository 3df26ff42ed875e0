import { startDashboard } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { servePage, urlPrinter } from '../../terminal/serve-page.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';
import { upOptionsOf } from './up-flags.ts';

export async function run({ flags }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const options = { ...upOptionsOf(flags), signal: terminal.catchStop(), print: urlPrinter(terminal) };
  return servePage(await startDashboard(options), flags.open === true, terminal);
}
