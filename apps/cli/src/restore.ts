import { parseArgs } from 'node:util';
import { printable } from '@vivarium/host';
import { onStopSignal } from '@vivarium/platform';
import { type RestoredFolder, type RestoreOptions, restoreFolder, timeText } from '@vivarium/server';
import { keptByNpm } from './npm-options.ts';
import { parseMoment, parseZxid } from './restore-moment.ts';
import { UsageError } from './usage-error.ts';

const OPTIONS = {
  to: { type: 'string' },
  at: { type: 'string' },
  before: { type: 'string' },
  ensemble: { type: 'string' },
  s3: { type: 'string' },
  epoch: { type: 'string' },
  persistent: { type: 'boolean' },
} as const;

/** Runs `vivarium restore`. */
export async function restoreCommand(args: readonly string[]): Promise<number> {
  const options = parseRestoreArguments(args, Date.now());
  const stop = new AbortController();
  onStopSignal(() => stop.abort());
  try {
    const lines = reportOf(await restoreFolder({ ...options, signal: stop.signal }), options);
    process.stdout.write(lines.map((line) => `${printable(line)}\n`).join(''));
    return 0;
  } catch (error) {
    if (!stop.signal.aborted) throw error;
    process.stderr.write('vivarium restore: interrupted; nothing was written\n');
    return 1;
  }
}

/** @throws UsageError */
function parseRestoreArguments(args: readonly string[], nowMs: number): Omit<RestoreOptions, 'signal'> {
  const kept = keptByNpm(Object.keys(OPTIONS), args, process.env);
  if (kept !== null) throw new UsageError(kept);
  const { values, positionals } = parsed(args);
  const { to, at, before, ensemble, s3, epoch, persistent } = values;
  const [source, more] = positionals;
  // The half of an unquoted time must not be taken for the source, or the date would mean midnight.
  if (more !== undefined || (at !== undefined && /^(\d\d?:\d\d|ago$|utc$)/i.test(source ?? '')))
    throw new UsageError(
      `"${more ?? source}" is not expected. Name one SOURCE, and put a time with spaces in quotes`,
    );
  if (to === undefined || to === '') throw new UsageError('name the new data folder with --to DIR');
  if (at !== undefined && before !== undefined) throw new UsageError('--at cannot be combined with --before');
  if (epoch !== undefined && !/^\d{1,10}$/.test(epoch))
    throw new UsageError(`--epoch ${epoch}: must be a whole number`);
  const wanted =
    at !== undefined
      ? parseMoment(at, nowMs)
      : before === undefined
        ? null
        : { before: parseZxid('before', before) };
  const chosen = epoch === undefined ? undefined : Number(epoch);
  return { source, s3File: s3, ensemble, wanted, to, epoch: chosen, isPlain: persistent };
}

function parsed(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

const hex = (zxid: number): string => `0x${zxid.toString(16)}`;
const many = (n: number, noun: string): string => `${n.toLocaleString('en')} ${noun}${n === 1 ? '' : 's'}`;

function reportOf(restored: RestoredFolder, { isPlain }: Pick<RestoreOptions, 'isPlain'>): string[] {
  const { folder, from, zxid, timeMs, next, znodes, ephemerals, containers, ttls, epoch, lastEpoch } =
    restored;
  const warnings = [
    ...restored.warnings,
    ...restored.applications.map(({ title, text }) => `${title.en} ${text.en}`),
  ];
  if (isPlain !== true && ttls > 0)
    warnings.push(
      `The tree has ${many(ttls, 'TTL node')}. Apache ZooKeeper deletes them at its start unless extendedTypesEnabled=true is set.`,
    );
  if (isPlain !== true && containers + ttls > 0)
    warnings.push(
      `ZooKeeper 3.4 would delete the ${many(containers + ttls, 'container and TTL node')} of this tree. For 3.4, restore with --persistent.`,
    );
  return [
    `Restored ${many(znodes, 'znode')} to ${folder}`,
    `  From:      ${from}`,
    `  Moment:    zxid ${hex(zxid)}${timeMs === null ? '' : `, ${timeText(timeMs)}`}`,
    ...(next === null
      ? []
      : [`  Left out:  everything from zxid ${hex(next.zxid)}, ${timeText(next.timeMs)}`]),
    `  Removed:   all sessions and ${many(ephemerals, 'ephemeral znode')}`,
    `  Epoch:     ${epoch}; the last known one is ${lastEpoch}`,
    ...warnings.flatMap((warning) => ['', `Warning: ${warning}`]),
    '',
    'Next steps:',
    '  1. Stop all members. On each, move version-2 out of its dataDir, and out of its dataLogDir if it has one.',
    '  2. Copy the new version-2 into the dataDir of every member.',
    "  3. Keep each member's file myid, or write its server id into a new one. A standalone server needs none.",
    '  4. Give the files to the user that runs ZooKeeper, such as: chown -R zookeeper: DATADIR',
    '  5. Start the members. Running clients find their sessions expired, and open new ones.',
    'If a member logs that a client "has seen zxid" above its own, restore again with a higher --epoch.',
  ];
}
