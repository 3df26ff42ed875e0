import { printable } from '@vivarium/host';
import { restoreFolder } from '@vivarium/server';
import { noEnsemble, parseWithConnection } from '../../flags/connection-flags.ts';
import { SOURCE_OPTIONS, sourceOf } from '../../flags/source-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { confirmName } from '../../terminal/confirm-name.ts';
import { onStopOrHangUp } from '../../terminal/hang-up.ts';
import { printLine } from '../../terminal/serve-page.ts';
import { folderReport } from './folder-report.ts';
import { restoreSubtree, type SubtreeOptions } from './restore-subtree.ts';

const FOR_FOLDER = {
  to: { type: 'string' },
  epoch: { type: 'string' },
  persistent: { type: 'boolean' },
  keeper: { type: 'boolean' },
  'chroot-only': { type: 'boolean' },
} as const;
const FOR_SUBTREE = {
  subtree: { type: 'string' },
  data: { type: 'string' },
  unlock: { type: 'string' },
  confirm: { type: 'string' },
  write: { type: 'boolean' },
  'dry-run': { type: 'boolean' },
  'allow-unchecked': { type: 'boolean' },
  'allow-harmful': { type: 'boolean' },
  prune: { type: 'boolean' },
} as const;
const OPTIONS = {
  ...SOURCE_OPTIONS,
  ...FOR_FOLDER,
  ...FOR_SUBTREE,
  'accept-loss': { type: 'boolean' },
} as const;

type Flags = Parameters<typeof sourceOf>[0] &
  Partial<Record<'to' | 'epoch' | 'subtree' | 'data' | 'unlock' | 'confirm', string>> &
  Partial<Record<'persistent' | 'keeper' | 'chroot-only' | 'accept-loss', boolean>> &
  Partial<Record<'write' | 'dry-run' | 'allow-unchecked' | 'allow-harmful' | 'prune', boolean>>;
type Source = Omit<SubtreeOptions, 'path' | 'connection' | 'print' | 'confirm'>;

/** Runs `vivarium restore`. */
export async function restoreCommand(args: readonly string[]): Promise<number> {
  const { values, positionals, connection } = parseWithConnection(args, OPTIONS, true);
  const flags = values as Flags;
  const stop = new AbortController();
  onStopOrHangUp(() => stop.abort());
  // A closed pipe must not end the process in the middle of a restore.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  const source = { ...sourceOf(flags, positionals), acceptsLoss: flags['accept-loss'], signal: stop.signal };
  const { subtree } = flags;
  const misplaced = Object.keys(subtree === undefined ? FOR_SUBTREE : FOR_FOLDER).find(
    (name) => name in flags,
  );
  if (subtree === undefined && (misplaced !== undefined || connection !== null))
    throw new UsageError(
      `--${misplaced ?? 'connect'} requires --subtree PATH; use --subtree / for the whole tree`,
    );
  if (misplaced !== undefined) throw new UsageError(`--${misplaced} cannot be combined with --subtree`);
  try {
    return await (subtree === undefined
      ? intoFolder(source, flags)
      : intoEnsemble(source, subtree, connection, flags));
  } catch (error) {
    if (!stop.signal.aborted) throw error;
    process.stderr.write('vivarium restore: interrupted; nothing was written\n');
    return 1;
  }
}

async function intoFolder(
  source: Source,
  { to, epoch, persistent, keeper, 'chroot-only': acceptsChroot }: Flags,
): Promise<number> {
  if (to === undefined || to === '') throw new UsageError('specify the new data directory with --to DIR');
  if (epoch !== undefined && !/^\d{1,10}$/.test(epoch))
    throw new UsageError(`--epoch ${epoch}: must be a whole number`);
  const options = {
    to,
    epoch: epoch === undefined ? undefined : Number(epoch),
    isPlain: persistent,
    isForKeeper: keeper,
    acceptsChroot,
  };
  for (const line of folderReport(await restoreFolder({ ...source, ...options }), options))
    printLine(printable(line));
  return 0;
}

async function intoEnsemble(
  source: Source,
  typed: string,
  connection: SubtreeOptions['connection'] | null,
  { data, write, unlock: unlockReason, 'dry-run': isDry, ...flags }: Flags,
): Promise<number> {
  if (connection === null) throw noEnsemble();
  const path = typed.replace(/(?<=.)\/+$/, '');
  if (!path.startsWith('/')) throw new UsageError(`--subtree ${typed}: must be a znode path, such as /app`);
  const confirm = async (): Promise<boolean> =>
    isDry !== true && (write === true || (await confirmName(path, source.signal)));
  // --ensemble chooses the source's ensemble, and also the entry of a file that has several.
  const connectConfig = connection.connectConfig && {
    ...connection.connectConfig,
    ensembleIfSeveral: source.ensemble,
  };
  const withData = {
    ...connection,
    ...(connectConfig && { connectConfig }),
    ...(data !== undefined && { dataDir: data }),
  };
  const outcome = await restoreSubtree({
    ...source,
    path,
    connection: withData,
    print: printLine,
    confirm,
    unlockReason,
    allowsUnchecked: flags['allow-unchecked'],
    allowsHarm: flags['allow-harmful'],
    prunes: flags.prune,
    confirmedPath: flags.confirm,
  });
  if (outcome === 'declined') printLine('Nothing was written.');
  return outcome === 'done' || isDry === true ? 0 : 1;
}
