import type { MaintenanceWindow } from '@vivarium/contract';
import { printable, StartError } from '@vivarium/host';
import { FaultError } from '@vivarium/server';
import { HOUR_MS } from '@vivarium/timeline';
import { type CommandApi, inTerminal, rethrow, withApi } from '../../client/command-api.ts';
import type { Input } from '../../flags/command.ts';
import { targetOf } from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { tableLines } from '../../terminal/table.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const [verb = 'list', subject, ...more] = operands;
  const { reason, for: forMs, json, ...target } = flags;
  const isKnown = verb === 'start' || verb === 'end' || (verb === 'list' && subject === undefined);
  // An unset shell variable must not turn a member's window into one for all members.
  if (!isKnown || subject === '' || more.length > 0)
    throw new UsageError('usage: "vivarium maintenance", "start [MEMBER]" or "end [MEMBER|ID]"');
  if (verb !== 'start' && (reason ?? forMs) !== undefined)
    throw new UsageError('--reason and --for apply only to "vivarium maintenance start"');
  if (verb === 'start' && reason === undefined) throw new UsageError('specify the reason with --reason TEXT');
  // A window must reach the process that sends the alerts.
  const options = { ...inTerminal(await targetOf(target, terminal), terminal), access: 'dashboard' } as const;
  return withApi(options, async (api) => {
    // A wrong ensemble or token fails here, before anything is changed.
    const { active } = await api.get('GET /api/maintenance').catch(explain);
    const report = (result: object, lines: readonly string[]): number => {
      if (json) terminal.printJson(result);
      else for (const line of lines) terminal.print(line);
      return 0;
    };
    if (reason !== undefined) {
      const body = { reason, forMs: forMs ?? HOUR_MS, ...(subject !== undefined && { member: subject }) };
      const window = await api.post('POST /api/maintenance/start', body).catch(explain);
      const until = timeOf(window.untilMs);
      return report(window, [
        `Started maintenance window ${window.id} for ${subjectOf(window)} until ${until}.`,
      ]);
    }
    if (verb === 'list') return report({ active }, listLines(active));
    const window = await endWindow(api, subject, active);
    return report(window, [`Ended maintenance window ${window.id} for ${subjectOf(window)}.`]);
  });
}

function endWindow(api: CommandApi, subject: string | undefined, active: readonly MaintenanceWindow[]) {
  const key = active.some(({ id }) => id === subject) ? 'id' : 'member';
  return api
    .post('POST /api/maintenance/end', subject === undefined ? {} : { [key]: subject })
    .catch((error) => {
      if (!(error instanceof FaultError && ['NOT_FOUND', 'BAD_REQUEST'].includes(error.fault.code)))
        explain(error);
      const choices = active.map((each) => `${each.id} (${subjectOf(each)})`).join(', ');
      const advice = choices === '' ? '' : ` Specify one of ${choices}.`;
      throw new StartError(
        printable(`No maintenance window is active for ${subject ?? 'all members'}.${advice}`),
      );
    });
}

function listLines(active: readonly MaintenanceWindow[]): string[] {
  if (active.length === 0) return ['No maintenance window is active.'];
  const rows = active.map((each) => [each.id, subjectOf(each), timeOf(each.untilMs), each.who, each.reason]);
  return tableLines([['ID', 'MEMBER', 'UNTIL', 'STARTED BY', 'REASON'], ...rows]);
}

/** The server rejects an unknown member with the names of the others. */
function explain(error: unknown): never {
  const about = error instanceof FaultError && error.fault.code === 'BAD_REQUEST' && error.fault.about;
  if (about) throw new StartError(printable(about));
  rethrow(error);
}

const subjectOf = ({ member }: MaintenanceWindow): string => member ?? 'all members';
const timeOf = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');
