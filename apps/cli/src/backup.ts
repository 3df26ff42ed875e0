import { printable } from '@vivarium/host';
import { onStopSignal } from '@vivarium/platform';
import { type BackupOutcome, backUpOnce, listBackups } from '@vivarium/server';
import { backupsOf } from './backup-flags.ts';
import { noEnsemble, parseWithConnection } from './connection-flags.ts';
import { UsageError } from './usage-error.ts';

type Backup = NonNullable<BackupOutcome['backup']>;

const OWN = {
  to: { type: 'string' },
  s3: { type: 'string' },
  keep: { type: 'string' },
  source: { type: 'string' },
  list: { type: 'boolean' },
  json: { type: 'boolean' },
} as const;
const SOURCES = { tap: 'tap', admin: 'AdminServer', walk: 'client’s walk' } as const;

/** Runs `vivarium backup`. */
export async function backupCommand(args: readonly string[]): Promise<number> {
  const { values, connection } = parseWithConnection(args, OWN);
  if (connection === null && values.list !== true) throw noEnsemble();
  if ((values.to ?? values.s3 ?? values['connect-config']) === undefined)
    throw new UsageError('say where the backups are with --to DIR or --s3 FILE');
  const stop = new AbortController();
  // A closed pipe must not end the process before it has cleaned up.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  const print = (line: string): void => void process.stderr.write(`${printable(line)}\n`);
  const options = { ...connection, ...backupsOf(values, ''), print, signal: stop.signal };
  const show = (result: object, lines: readonly string[]): void => {
    for (const line of values.json === true ? [JSON.stringify(result, null, 2)] : lines)
      process.stdout.write(`${line}\n`);
  };
  if (values.list === true) {
    const found = await listBackups(options);
    show(found, found.backups.length === 0 ? [`No backups in ${found.store}`] : table(found.backups));
    return 0;
  }
  onStopSignal(() => stop.abort());
  const outcome = await backUpOnce(options);
  const { store, backup, deleted } = outcome;
  const failure = stop.signal.aborted && backup === null ? 'interrupted' : outcome.error;
  const error = backup?.problem?.text.en ?? failure;
  show({ ...outcome, error }, [
    ...(backup === null ? [] : [`${store}/${backup.id}`, summaryOf(backup)]),
    ...deleted.map((id) => `Deleted ${id}`),
  ]);
  if (error === null) return 0;
  print(`vivarium backup: ${error}`);
  return 1;
}

function summaryOf(backup: Backup): string {
  const { znodes, bytes, zxid, isExact, source } = backup;
  const moment = isExact ? `exact at zxid ${zxid}` : `not of one moment, from zxid ${zxid} on`;
  const count = znodes === null ? '' : `${znodes.toLocaleString('en')} znodes, `;
  return `${stateOf(backup)}: ${count}${sizeOf(bytes)}, ${moment} (${SOURCES[source]})`;
}

function stateOf({ problem }: Backup): string {
  return problem?.title.en ?? 'Verified';
}

function sizeOf(bytes: number): string {
  return bytes < 1_048_576 ? `${Math.ceil(bytes / 1_024)} KiB` : `${(bytes / 1_048_576).toFixed(1)} MiB`;
}

function table(backups: readonly Backup[]): string[] {
  const head = ['Backup', 'Time (UTC)', 'zxid', 'Znodes', 'Size', 'Source', 'State'];
  const rows = backups.map((each) => [
    each.id,
    new Date(each.atMs).toISOString().slice(0, 19).replace('T', ' '),
    each.isExact ? each.zxid : `from ${each.zxid}`,
    each.znodes?.toLocaleString('en') ?? '',
    sizeOf(each.bytes),
    SOURCES[each.source],
    stateOf(each) + (each.isPinned ? ', pinned' : ''),
  ]);
  const widths = head.map((title, at) =>
    rows.reduce((most, row) => Math.max(most, row[at]?.length ?? 0), title.length),
  );
  return [head, ...rows].map((row) =>
    row
      .map((cell, at) => cell.padEnd(widths[at] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
