import { existsSync } from 'node:fs';
import type { AuditRecord } from '@vivarium/contract';
import { DEFAULT_DATA_DIR } from '@vivarium/platform';
import { type CommandApi, inTerminal, withApi } from '../../client/command-api.ts';
import { checkUnlockReason } from '../../client/unlock.ts';
import { untilStopped } from '../../client/until-stopped.ts';
import type { Input } from '../../flags/command.ts';
import { firstGiven } from '../../flags/flag.ts';
import { targetOf } from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { type FLAGS, UNDOING_FLAGS } from './command.ts';
import { undoChange } from './undo-change.ts';

const LISTED_DEFAULT = 20;

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const [id, ...more] = operands;
  if (more.length > 0) throw new UsageError('specify at most one ID');
  if (id === undefined) return list(flags, terminal);
  if (!/^[a-z0-9-]{1,40}$/.test(id))
    throw new UsageError(`ID ${id}: must be an ID that "vivarium undo" lists, such as w42`);
  const { json = false, write = false, 'dry-run': isDry = false } = flags;
  if (flags.limit !== undefined) throw new UsageError('--limit cannot be combined with an ID');
  if (json && !write && !isDry) throw new UsageError('--json requires --write or --dry-run');
  checkUnlockReason(flags.unlock);
  const via = await targetOf(flags, terminal);
  // A directory that does not exist has nothing to undo, and must not be created.
  const access = isDry || !existsSync(flags.data ?? DEFAULT_DATA_DIR) ? 'records' : 'write';
  const options = { ...inTerminal(via, terminal, json), access } as const;
  const confirm = async (path: string): Promise<boolean> => write || terminal.confirmName(path);
  const report = await withApi(options, (api) => undoChange(api, { ...options, id, flags, confirm }));
  if (json) terminal.printJson(report);
  else if (report.outcome === 'rejected' && !isDry) terminal.print('Nothing was written.');
  return report.outcome === 'done' && !terminal.isInterrupted ? 0 : 1;
}

async function list(flags: Input<typeof FLAGS>['flags'], terminal: Terminal): Promise<number> {
  const stray = firstGiven(UNDOING_FLAGS, flags);
  if (stray !== undefined) throw new UsageError(`--${stray} requires the ID of a change`);
  const { limit = LISTED_DEFAULT } = flags;
  const options = inTerminal(await targetOf(flags, terminal), terminal);
  const found = await withApi({ ...options, access: 'records' }, (api) =>
    untilStopped(undoableRecords(api, limit + 1), options.signal),
  );
  const changes = found
    .slice(0, limit)
    .map(([id, { at, approvedAt, who, op, path, undoes, outcome, reason }]) => ({
      id,
      time: approvedAt ?? at,
      who,
      op,
      path,
      undoes,
      outcome,
      reason,
    }));
  const hasMore = found.length > limit;
  if (flags.json) terminal.printJson({ changes, hasMore });
  else if (changes.length === 0) {
    const where = 'url' in options.via ? '' : ` in ${flags.data ?? DEFAULT_DATA_DIR}`;
    terminal.print(`No changes that can be undone were found${where}.`);
  } else {
    const rows = changes.map(({ id, time, who, op, path, undoes, outcome }) => [
      id,
      time.replace(/\.\d+Z$/, 'Z'),
      who,
      (undoes === null ? op : `undo of ${undoes}`) +
        (outcome === 'ok' ? '' : ` (${outcome?.toLowerCase().replaceAll('_', ' ') ?? 'outcome unknown'})`),
      path ?? '',
    ]);
    terminal.printTable(['ID', 'TIME', 'WHO', 'CHANGE', 'PATH'], rows);
    if (hasMore) terminal.notify(`These are the newest ${limit}. To list more, use --limit.`);
  }
  return 0;
}

/** Returns the newest audit record of each change that has an undo, by the undo's ID. */
async function undoableRecords(api: CommandApi, wanted: number): Promise<[string, AuditRecord][]> {
  const found = new Map<string, AuditRecord>();
  const query = { actions: 'true', here: 'true', partial: 'true' } as const;
  let before: string | undefined;
  do {
    const page = await api.get('GET /api/audit', before === undefined ? query : { ...query, before });
    // A resumed job has a record for each run.
    for (const record of page.records)
      if (record.undo !== null && !record.isRunning) found.getOrInsert(record.undo, record);
    before = page.next;
  } while (before !== undefined && found.size < wanted);
  return [...found];
}
