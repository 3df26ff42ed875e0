import { bytes as formatBytes } from '@vivarium/base';
import { printable } from '@vivarium/host';
import { type BackupList, type BackupOutcome, backUpOnce, listBackups } from '@vivarium/server';
import { backupsOf } from '../../flags/backup-flags.ts';
import type { Input } from '../../flags/command.ts';
import { firstGiven } from '../../flags/flag.ts';
import { DIRECT_FLAGS, directTargetOf, namesEnsemble } from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { tableLines } from '../../terminal/table.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

type Backup = NonNullable<BackupOutcome['backup']>;

const SOURCES = { tap: 'tap', admin: 'AdminServer', walk: 'tree walk' } as const;
const ENCRYPTED =
  'Encrypted. The backup was verified with a temporary key that is not stored. To test your secret key, run --verify --identity FILE --no-transactions.';
const ENCRYPTED_LIST =
  'Encrypted backups are test-loaded when they are created. Later checks compare only the checksum, unless you pass --identity FILE with --verify.';

export async function run({ flags }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const { list: lists = false, verify = false, identity, 'max-age': maxAgeMs, accept } = flags;
  const isReading = lists || verify || (maxAgeMs ?? accept) !== undefined;
  if (identity !== undefined && !verify) throw new UsageError('--identity requires --verify');
  if (flags['no-transactions'] && maxAgeMs === undefined && !verify)
    throw new UsageError('--no-transactions requires --max-age or --verify');
  // A variable in the shell must not narrow a check to one ensemble, or hide the others from a list.
  const isForAll = isReading && !namesEnsemble(flags);
  const stray = isForAll ? firstGiven(DIRECT_FLAGS, flags) : undefined;
  if (stray !== undefined) throw new UsageError(`--${stray} requires --connect, --connect-config or --kube`);
  const connection = isForAll ? null : await directTargetOf(flags, terminal);
  if ((flags.to ?? flags.s3 ?? connection?.connectConfig) === undefined)
    throw new UsageError('specify the backup location with --to DIR or --s3 FILE');
  // A mere list has nothing to clean up, so a signal ends it at once.
  const signal = isReading && !verify ? new AbortController().signal : terminal.catchStop();
  const options = { ...connection, backups: backupsOf(flags, ''), print: terminal.notify, signal };
  const show = (result: object, lines: readonly string[]): void => {
    if (flags.json) terminal.printJson(result, 2);
    else for (const line of lines) terminal.write(`${line}\n`);
  };
  const fail = (faults: readonly string[]): number => {
    for (const fault of faults) terminal.notify(`vivarium backup: ${fault}`);
    return faults.length === 0 ? 0 : 1;
  };
  if (isReading) {
    const list = await listBackups({ ...options, verify, identityFiles: identity ?? [], maxAgeMs, accept });
    const isBrief = !lists && !verify && accept === undefined;
    show(list, isBrief ? lastLines(list) : listLines(list, identity !== undefined));
    return fail(list.faults);
  }
  const outcome = await backUpOnce(options);
  const { store, backup, deleted } = outcome;
  const failure = signal.aborted && backup === null ? 'interrupted' : outcome.error;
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
  const columns = COLUMNS.filter(([, cell]) => backups.some((each) => cell(each) !== ''));
  return tableLines([
    columns.map(([title]) => title),
    ...backups.map((each) => columns.map(([, cell]) => cell(each))),
  ]);
}
