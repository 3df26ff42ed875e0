import { setTimeout as delay } from 'node:timers/promises';
import type { StatusChanges } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { type CommandApi, inTerminal, withApi } from '../../client/command-api.ts';
import { untilStopped } from '../../client/until-stopped.ts';
import type { FlagValues } from '../../flags/flag.ts';
import { targetOf } from '../../flags/target-flags.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { timeOf } from '../../terminal/time.ts';
import { type ChangeLine, ChangeLines, textOf } from './change-lines.ts';
import type { FLAGS } from './command.ts';
import { printReport } from './status.ts';

const POLL_MS = 500;
const LATE_MS = 5_000;

export function watchStatus(flags: FlagValues<typeof FLAGS>, terminal: Terminal): Promise<number> {
  return terminal.follow(async (signal) => {
    const options = { ...inTerminal(await targetOf(flags, terminal), terminal), access: 'observe' } as const;
    const print = flags.json ? terminal.printJson : textPrinter(terminal);
    return withApi(options, async (api) => {
      let changes = await untilStopped(api.get('GET /api/status/changes', {}), signal);
      const { nowMs: sinceMs, status } = changes;
      if (status.members.every(({ condition }) => condition.reason === 'statusBlocked'))
        throw new StartError(
          'the members do not allow the srvr command. Add it to their allowed four-letter commands',
        );
      if (flags.json) terminal.printJson({ type: 'start', atMs: sinceMs, status });
      else {
        printReport(status, terminal);
        terminal.notify(`Watching since ${timeOf(sinceMs)}. Press Ctrl+C to stop.`);
      }
      const lines = new ChangeLines(changes);
      for (;;) {
        for (const line of lines.next(changes)) print(line);
        await delay(POLL_MS, undefined, { signal });
        changes = await readChanges(api, sinceMs, terminal);
      }
    });
  });
}

/** A dashboard that does not respond must not look like a calm ensemble. */
async function readChanges(api: CommandApi, sinceMs: number, { notify }: Terminal): Promise<StatusChanges> {
  let isLate = false;
  using _timer = setTimeout(() => {
    isLate = true;
    notify('The dashboard is not responding. Changes will be printed when it responds again.');
  }, LATE_MS);
  const changes = await api.get('GET /api/status/changes', { sinceMs: String(sinceMs) });
  if (isLate) notify('The dashboard is responding again.');
  return changes;
}

/** Returns a function that prints a line, unless only the `isOngoing` of JSON has changed. */
function textPrinter(terminal: Terminal): (line: ChangeLine) => void {
  let lastFailover = '';
  return (line) => {
    const text = textOf(line);
    const time = `${timeOf(line.atMs)}  `;
    if (line.type !== 'failover') return terminal.print(time + text);
    if (lastFailover !== line.id + text) terminal.print([time, { text, style: 'bold' }]);
    lastFailover = line.id + text;
  };
}
