import { type CommandConnection, restoreFolder } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { firstGiven, znodePath } from '../../flags/flag.ts';
import { sourceOf } from '../../flags/source-flags.ts';
import {
  DIRECT_FLAGS,
  directTargetOf,
  namesEnsemble,
  namingOf,
  withEnvironment,
} from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';
import { FOR_FOLDER, FOR_SUBTREE } from './command.ts';
import { folderReport } from './folder-report.ts';
import { restoreSubtree, type SubtreeOptions } from './restore-subtree.ts';

type Values = Input<typeof FLAGS>['flags'];
type Source = Omit<SubtreeOptions, 'path' | 'connection' | 'print' | 'confirm'>;

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  // --ensemble chooses the source, so it must never name a saved connection as the target.
  const { ensemble, subtree, ...others } = flags;
  const signal = terminal.catchStop();
  const source = { ...sourceOf(flags, operands), acceptsLoss: flags['accept-loss'], signal };
  const misplaced = firstGiven(
    subtree === undefined ? { ...FOR_SUBTREE, ...DIRECT_FLAGS } : FOR_FOLDER,
    others,
  );
  if (subtree === undefined && misplaced !== undefined)
    throw new UsageError(`--${misplaced} requires --subtree PATH; use --subtree / for the whole tree`);
  if (misplaced !== undefined) throw new UsageError(`--${misplaced} cannot be combined with --subtree`);
  // Otherwise one ensemble's backup could be restored into the ensemble that a forgotten variable names.
  if (subtree !== undefined && ensemble !== undefined && !namesEnsemble(others))
    throw new UsageError(
      '--ensemble selects only the source, so specify the ensemble with --connect, --connect-config or --kube',
    );
  const restoring =
    subtree === undefined
      ? intoFolder(source, flags, terminal)
      : intoEnsemble(
          source,
          znodePath('--subtree', subtree),
          await directTargetOf(others, terminal),
          flags,
          terminal,
        );
  return restoring.catch((error: unknown) => {
    throw signal.aborted ? signal.reason : error;
  });
}

async function intoFolder(source: Source, flags: Values, { print }: Terminal): Promise<number> {
  const { to, epoch, persistent: isPlain, keeper: isForKeeper, 'chroot-only': acceptsChroot } = flags;
  if (!to) throw new UsageError('specify the new data directory with --to DIR');
  const options = { to, epoch, isPlain, isForKeeper, acceptsChroot };
  for (const line of folderReport(await restoreFolder({ ...source, ...options }), options)) print(line);
  return 0;
}

async function intoEnsemble(
  source: Source,
  path: string,
  connection: CommandConnection,
  { write, unlock: unlockReason, 'dry-run': isDry, ...flags }: Values,
  terminal: Terminal,
): Promise<number> {
  const confirm = async (): Promise<boolean> => !isDry && (write ?? terminal.confirmName(path));
  // --ensemble chooses the source's ensemble, and also the entry of a file that has several.
  const connectConfig = flags['connect-config'] !== undefined &&
    connection.connectConfig && {
      ...connection.connectConfig,
      ensembleIfSeveral: source.ensemble,
    };
  const outcome = await restoreSubtree({
    ...source,
    path,
    connection: { ...connection, ...(connectConfig && { connectConfig }) },
    naming(entry) {
      const { ensemble: _, ...own } = flags;
      const given = withEnvironment(own, { streams: terminal.streams, notify() {} });
      // --name replaces the name of the entry.
      const ensemble = connectConfig && (flags.name === undefined ? entry : source.ensemble);
      return namingOf(ensemble ? { ...given, ensemble } : given);
    },
    print: terminal.print,
    confirm,
    unlockReason,
    flags: Object.keys(flags),
    prunes: flags.prune,
    confirmedPath: flags.confirm,
  });
  if (outcome === 'declined') terminal.print('Nothing was written.');
  return outcome === 'done' || isDry === true ? 0 : 1;
}
