import type { StopCheck } from '@vivarium/contract';
import { printable, StartError } from '@vivarium/host';
import { FaultError } from '@vivarium/server';
import { type CommandApi, inTerminal, withApi } from '../../client/command-api.ts';
import { untilStopped } from '../../client/until-stopped.ts';
import type { FlagValues } from '../../flags/flag.ts';
import { targetOf } from '../../flags/target-flags.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';
import { printReport } from './status.ts';

const EXIT_CODES = { safe: 0, down: 1, unsafe: 2, unknown: 3 } as const;
const STYLES = { safe: 'green', down: 'yellow', unsafe: 'red', unknown: 'yellow' } as const;
/** An answer that may have been on the network for longer must not encourage anybody to stop a member. */
const DELAY_MAX_MS = 5_000;

type Check = Omit<StopCheck, 'tookMs'>;

export async function checkStop(
  member: string,
  flags: FlagValues<typeof FLAGS>,
  terminal: Terminal,
): Promise<number> {
  const untilMs = performance.now() + (flags.wait ?? 0);
  const options = { ...inTerminal(await targetOf(flags, terminal), terminal), access: 'observe' } as const;
  const code = await withApi(options, async (api) => {
    let waitingFor = '';
    for (;;) {
      const check = await untilStopped(ask(api, member), options.signal);
      if (check.answer === 'safe' || performance.now() >= untilMs) {
        if (flags.json) terminal.printJson(check, 2);
        else print(check, terminal);
        return EXIT_CODES[check.answer];
      }
      if (check.text !== waitingFor)
        terminal.notify(`Waiting until ${check.member} is safe to stop. ${check.text}`);
      waitingFor = check.text;
    }
  });
  options.signal.throwIfAborted();
  return code;
}

async function ask(api: CommandApi, member: string): Promise<Check> {
  // Unlike the monotonic clock, this one also counts the time in which a laptop sleeps.
  const askedMs = Date.now();
  const { tookMs, ...check } = await api.get('GET /api/status/stop', { member }).catch(explain);
  if (check.answer !== 'safe' || Date.now() - askedMs - tookMs <= DELAY_MAX_MS) return check;
  return { ...check, answer: 'unknown', text: 'Unknown: the response was delayed, and may be out of date' };
}

/** The server rejects an unknown member with the names of the others. */
function explain(error: unknown): never {
  const about = error instanceof FaultError && error.fault.code === 'BAD_REQUEST' && error.fault.about;
  throw about ? new StartError(printable(`--safe-to-stop ${about}`)) : error;
}

function print(check: Check, terminal: Terminal): void {
  printReport(check.status, terminal);
  terminal.print([`Safe to stop ${check.member}? `, { text: check.text, style: STYLES[check.answer] }]);
}
