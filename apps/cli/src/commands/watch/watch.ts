import { once } from 'node:events';
import type { ChangesQuery } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { type CommandApi, inTerminal, withApi } from '../../client/command-api.ts';
import { untilStopped } from '../../client/until-stopped.ts';
import type { Input } from '../../flags/command.ts';
import { znodePath } from '../../flags/flag.ts';
import { targetOf } from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { timeOf } from '../../terminal/time.ts';
import type { FLAGS } from './command.ts';
import { cellsOf, VersionTracker, type WatchLine } from './watch-lines.ts';

/** The server responds at least every 5 s, plus the time of one read. */
const SILENT_MS = 15_000;
const CONNECT_MS = 15_000;

const PAUSES = {
  lost: 'The connection to the ensemble is lost. Reconnecting…',
  narrowed:
    'Vivarium cannot keep up with the ensemble’s writes, so changes below the path are not being reported.',
  silent: 'The Vivarium server is not responding. Retrying…',
};

interface WatchOptions {
  readonly path: string;
  readonly isRecursive: boolean;
  readonly reveals: boolean;
  readonly print: (line: WatchLine) => void;
  /** Resolves when the reader of the output has caught up. */
  readonly drained: () => Promise<unknown>;
  readonly signal: AbortSignal;
}

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const [operand, ...more] = operands;
  if (!operand || more.length > 0) throw new UsageError('specify exactly one PATH');
  const path = znodePath('PATH', operand);
  const via = await targetOf(flags, terminal);
  const { recursive: isRecursive = false, reveal: reveals = false, json } = flags;
  // One znode needs only a one-shot watch, which spares a busy ensemble the events of its whole tree.
  const access = isRecursive ? 'observe' : 'read';
  const { stdout } = terminal.streams;
  return terminal.follow((signal) => {
    const drained = async () => stdout.writableNeedDrain && once(stdout, 'drain', { signal });
    return withApi({ ...inTerminal(via, terminal), access }, async (api) => {
      const guard = json ? null : await untilStopped(api.get('GET /api/guard'), signal);
      const mayReveal = guard?.access?.rights.includes('reveal') !== false;
      const print = (line: WatchLine): void =>
        json ? terminal.printJson(line) : terminal.print(cellsOf(line, mayReveal));
      return watchPath(api, { path, isRecursive, reveals, print, drained, signal });
    });
  });
}

async function watchPath(api: CommandApi, options: WatchOptions): Promise<never> {
  const { path, isRecursive, reveals, print, signal } = options;
  const versions = new VersionTracker(path, (each) => !reveals && api.isSecret(each));
  const query: ChangesQuery = { path };
  if (isRecursive) query.recursive = 'true';
  if (reveals) query.reveal = 'true';
  const connectByMs = performance.now() + CONNECT_MS;
  /** The time up to which all changes have been printed; null before the first read. */
  let currentAt: string | null = null;
  let paused: keyof typeof PAUSES | null = null;
  const pause = (cause: keyof typeof PAUSES, atMs: number): void => {
    if (currentAt === null || paused === cause) return;
    paused = cause;
    print({ time: timeOf(atMs), event: 'paused', since: currentAt, message: PAUSES[cause] });
  };
  for (;;) {
    const silence = setTimeout(() => pause('silent', Date.now()), SILENT_MS);
    const polled = untilStopped(api.get('GET /api/changes', query), signal);
    const { atMs, cursor, watch, hasGap, changes } = await polled.finally(() => clearTimeout(silence));
    if (cursor === null && performance.now() > connectByMs)
      throw new StartError(
        'could not open a session with the ensemble. Run "vivarium doctor" to find out why',
      );
    if (isRecursive && watch === 'oneShot')
      throw new StartError(
        '--recursive requires the recursive watches of ZooKeeper 3.6 or later, which these servers do not have. Watch a single znode instead',
      );
    const time = timeOf(atMs);
    const isResuming = currentAt === null || hasGap || paused !== null;
    if (watch === 'lost') pause('lost', atMs);
    else if (watch === 'narrowed' && isRecursive) {
      currentAt ??= time;
      pause('narrowed', atMs);
    } else {
      if (isResuming && currentAt !== null)
        print({
          time,
          event: 'gap',
          since: currentAt,
          message: `Changes since ${currentAt} may be missing or late.`,
        });
      currentAt = time;
      paused = null;
    }
    for (const line of versions.linesOf(changes, hasGap || query.cursor === undefined)) print(line);
    if (cursor !== null) query.cursor = cursor;
    await options.drained();
  }
}
