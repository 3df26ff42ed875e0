import { bytes as formatBytes } from '@vivarium/base';
import { parseBackupInterval } from '@vivarium/config';
import { printable } from '@vivarium/host';
import { onStopSignal } from '@vivarium/platform';
import { type BackupList, type BackupOutcome, backUpOnce, listBackups } from '@vivarium/server';
import { backupsOf } from '../../flags/backup-flags.ts';
import { noEnsemble, parseWithConnection } from '../../flags/connection-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';

type Backup = NonNullable<BackupOutcome['backup']>;

const OWN = {
  to: { type: 'string' },
  s3: { type: 'string' },
  keep: { type: 'string' },
  source: { type: 'string' },
  list: { type: 'boolean' },
  json: { type: 'boolean' },
  'encrypt-to': { type: 'string', multiple: true },
  verify: { type: 'boolean' },
  identity: { type: 'string', multiple: true },
  'max-age': { type: 'string' },
  'no-transactions': { type: 'boolean' },
  accept: { type: 'string' },
} as const;
const SOURCES = { tap: 'tap', admin: 'AdminServer', walk: 'tree walk' } as const;
const ENCRYPTED =
  'Encrypted. The backup was verified with a temporary key that is not stored. To test your secret key, run --verify --identity FILE --no-transactions.';
const ENCRYPTED_LIST =
  'Encrypted backups are test-loaded when they are created. Later checks compare only the checksum, unless you pass --identity FILE with --verify.';

/** Runs `vivarium backup`. */
export async function backupCommand(args: readonly string[]): Promise<number> {
  const { values, connection } = parseWithConnection(args, OWN);
  const isReading = ['list', 'verify', 'max-age', 'accept'].some((name) => values[name] !== undefined);
  if (values.identity !== undefined && values.verify !== true)
    throw new UsageError('--identity requires --verify');
  if (values['no-transactions'] === true && values['max-age'] === undefined && values.verify !== true)
    throw new UsageError('--no-transactions requires --max-age or --verify');
  if (connection === null && !isReading) throw noEnsemble();
  if ((values.to ?? values.s3 ?? values['connect-config']) === undefined)
    throw new UsageError('specify the backup location with --to DIR or --s3 FILE');
  const stop = new AbortController();
  // A closed pipe must not end the process before it has cleaned up.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  const print = (line: string): void => void process.stderr.write(`${printable(line)}\n`);
  const options = { ...connection, ...backupsOf(values, ''), print, signal: stop.signal };
  const show = (result: object, lines: readonly string[]): void => {
    for (const line of values.json === true ? [JSON.stringify(result, null, 2)] : lines)
      process.stdout.write(`${line}\n`);
  };
  // A mere list has nothing to clean up, so a signal ends it at once.
  if (!isReading || values.verify === true) onStopSignal(() => stop.abort());
  const fail = (faults: readonly string[]): number => {
    for (const fault of faults) print(`vivarium backup: ${fault}`);
    return faults.length === 0 ? 0 : 1;
  };
  if (isReading) {
    const list = await listBackups({
      ...options,
      verify: values.verify === true,
      identityFiles: (values.identity as string[] | undefined) ?? [],
      maxAgeMs: maxAgeOf(values['max-age'] as string | undefined),
      accept: values.accept as string | undefined,
    });
    const isBrief = values.list !== true && values.verify !== true && values.accept === undefined;
    show(list, isBrief ? lastLines(list) : listLines(list, values.identity !== undefined));
    return fail(list.faults);
  }
  const outcome = await backUpOnce(options);
  const { store, backup, deleted } = outcome;
  const failure = stop.signal.aborted && backup === null ? 'interrupted' : outcome.error;
  const faults = [backup?.problem?.text.en, backup && changeText(backup), failure].filter(
    (each) => each != null,
  );
  show({ ...outcome, error: faults.join(' ') || null }, [
    ...(backup === null ? [] : [`${store}/${backup.id}`, summaryOf(backup)]),
    ...(backup?.isEncrypted === true && backup.state !== 'damaged' ? [ENCRYPTED] : []),
    ...deleted.map((id) => `Deleted ${id}`),
  ]);
  return fail(faults);
}

function maxAgeOf(text: string | undefined): number | undefined {
  try {
    return text === undefined ? undefined : parseBackupInterval(text);
  } catch (error) {
    throw new UsageError(`--max-age ${text}: ${(error as Error).message}`);
  }
}

function changeText({ id, treeChange }: Backup): string | undefined {
  return (
    treeChange &&
    `${treeChange.problem.text.en} If this is intended, run vivarium backup with --accept ${id}.`
  );
}

function summaryOf(backup: Backup): string {
  const { znodes, bytes, zxid, isExact, source } = backup;
  const moment = isExact ? `exact at zxid ${zxid}` : `not a point-in-time copy, started at zxid ${zxid}`;
  const count = znodes === null ? '' : `${znodes.toLocaleString('en')} znodes, `;
  return `${stateOf(backup)}: ${count}${formatBytes(bytes)}, ${moment} (${SOURCES[source]})`;
}

function stateOf({ problem, treeChange, transactions }: Backup): string {
  const titles = [problem, treeChange?.problem, transactions?.problem].flatMap(
    (each) => each?.title.en ?? [],
  );
  return titles.join(', ') || 'Verified';
}

const timeOf = (ms: number): string => new Date(ms).toISOString().slice(0, 19).replace('T', ' ');

/** Returns the line that a monitoring system shows while all is well. */
function lastLines({ backups, faults }: BackupList): string[] {
  const last = backups.find(({ state }) => state === 'verified');
  return faults.length > 0 || last === undefined
    ? []
    : [`Last verified backup: ${last.id}, ${timeOf(last.atMs)} UTC`];
}

function listLines({ store, backups }: BackupList, hasKeys: boolean): string[] {
  if (backups.length === 0) return [`No backups in ${store}`];
  const newest = backups.filter(
    (each) => backups.find(({ ensemble }) => ensemble === each.ensemble) === each,
  );
  const notes = newest.flatMap((each) => changeText(each) ?? []);
  notes.push(...new Set(backups.flatMap(({ transactions }) => transactions?.problem?.text.en ?? [])));
  if (!hasKeys && backups.some(({ isEncrypted }) => isEncrypted)) notes.push(ENCRYPTED_LIST);
  return [...table(backups), ...notes.flatMap((note) => ['', note])];
}

type Column = readonly [title: string, cell: (backup: BackupList['backups'][number]) => string];

const COLUMNS: readonly Column[] = [
  ['Backup', ({ id }) => id],
  ['Time (UTC)', ({ atMs }) => timeOf(atMs)],
  ['zxid', ({ isExact, zxid }) => (isExact ? zxid : `from ${zxid}`)],
  ['Znodes', ({ znodes }) => znodes?.toLocaleString('en') ?? ''],
  ['Size', ({ bytes }) => formatBytes(bytes)],
  ['Source', ({ source }) => SOURCES[source]],
  [
    'State',
    (each) => stateOf(each) + (each.isEncrypted ? ', encrypted' : '') + (each.isPinned ? ', pinned' : ''),
  ],
  ['Checked', ({ checkedAtMs }) => (checkedAtMs === undefined ? '' : timeOf(checkedAtMs).slice(0, 16))],
  [
    'Transactions until',
    ({ transactions: all }) => (all ? timeOf(all.completeUntilMs) + (all.hasGap ? ', then a gap' : '') : ''),
  ],
  ['Keys', ({ recipients = [] }) => recipients.map((key) => `${printable(key.slice(0, 12))}…`).join(' ')],
  ['Ensemble', ({ ensemble }) => printable(ensemble)],
];

function table(backups: BackupList['backups']): string[] {
  const columns = COLUMNS.map(([title, cell]) => [title, ...backups.map(cell)])
    .filter(([, ...cells]) => cells.some((each) => each !== ''))
    .map((cells) => {
      const width = cells.reduce((most, each) => Math.max(most, each.length), 0);
      return cells.map((each) => each.padEnd(width));
    });
  return Array.from({ length: backups.length + 1 }, (_, row) =>
    columns
      .map((cells) => cells[row])
      .join('  ')
      .trimEnd(),
  );
}
