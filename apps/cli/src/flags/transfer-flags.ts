import type { ParseArgsConfig, parseArgs } from 'node:util';
import type { CommandOptions } from '../client/command-api.ts';
import { onStopOrHangUp } from '../terminal/hang-up.ts';
import { clearProgress } from '../terminal/progress-line.ts';
import { parseWithConnection } from './connection-flags.ts';
import { UsageError } from './usage-error.ts';

type Options = NonNullable<ParseArgsConfig['options']>;
type Values<Own extends Options> = ReturnType<typeof parseArgs<{ readonly options: Own }>>['values'];

const SHARED = { data: { type: 'string' }, url: { type: 'string' }, json: { type: 'boolean' } } as const;

/**
 * Parses the arguments of `import` or `export`: the operands, the command's `own` flags, and the way to the ensemble.
 * @throws UsageError
 */
export function parseTransfer<Own extends Options>(
  args: readonly string[],
  own: Own,
  operandName: string,
  operandsMax = 1,
): { operand: string; more: string[]; flags: Values<Own & typeof SHARED>; via: CommandOptions['via'] } {
  // Without --url, --ensemble chooses an entry of --connect-config.
  const isTeam = args.some((arg) => /^--url(=|$)/.test(arg));
  const options = { ...own, ...SHARED, ...(isTeam && ({ ensemble: { type: 'string' } } as const)) };
  const { values, positionals, connection } = parseWithConnection(args, options, true);
  const { url, ensemble, data } = values as Partial<Record<string, string>>;
  const [operand, ...more] = positionals;
  if (!operand || more.includes('') || positionals.length > operandsMax)
    throw new UsageError(
      operandsMax === 1
        ? `specify exactly one ${operandName}`
        : `specify 1 to ${operandsMax} ${operandName} arguments`,
    );
  const parsed = { operand, more, flags: values as Values<Own & typeof SHARED> };
  if (url !== undefined) {
    if (connection !== null || data !== undefined)
      throw new UsageError('--url cannot be combined with --data or a direct connection');
    return { ...parsed, via: teamAddress(url, ensemble) };
  }
  if (connection === null)
    throw new UsageError(
      'specify the ensemble with --connect HOST:PORT,…, or with --url URL and --ensemble NAME',
    );
  return {
    ...parsed,
    via: { connection: data === undefined ? connection : { ...connection, dataDir: data } },
  };
}

function teamAddress(typed: string, ensemble: string | undefined): CommandOptions['via'] {
  const url = URL.canParse(typed) ? new URL(typed) : null;
  if (url === null || !/^https?:$/.test(url.protocol) || url.username + url.password + url.search !== '')
    throw new UsageError(
      "--url: must be the server's address without credentials, such as https://zk.example.com",
    );
  if (!ensemble) throw new UsageError('--url requires --ensemble NAME');
  const token = process.env.VIVARIUM_TOKEN?.trim() ?? '';
  if (!/^[!-~]+$/.test(token))
    throw new UsageError('--url requires a token in VIVARIUM_TOKEN. Create one with "vivarium token add"');
  return { url, ensemble, token };
}

/** @throws UsageError */
export function znodePath(name: string, typed: string): string {
  const path = typed.replace(/(?<=.)\/+$/, '');
  if (!/^\/$|^(\/(?!\.\.?(\/|$))[^/]+)+$/.test(path))
    throw new UsageError(`${name} ${typed}: must be a znode path, such as /app`);
  return path;
}

/** Runs a command with the terminal's outputs and Ctrl+C. Returns null if that interrupted it before it wrote anything. */
export async function inTerminal<Report>(
  name: string,
  isJson: boolean,
  run: (terminal: Omit<CommandOptions, 'via'>) => Promise<Report>,
): Promise<Report | null> {
  const stop = new AbortController();
  onStopOrHangUp(() => stop.abort());
  // A closed pipe must not end the process in the middle of a job.
  process.stdout.on('error', () => undefined);
  try {
    const report = await run({
      print: (line) => isJson || process.stdout.write(`${line}\n`),
      notify(line) {
        clearProgress();
        process.stderr.write(`${line}\n`);
      },
      showProgress(line) {
        clearProgress();
        if (line !== null && process.stderr.isTTY) process.stderr.write(line);
      },
      signal: stop.signal,
    });
    if (isJson) process.stdout.write(`${JSON.stringify(report)}\n`);
    return report;
  } catch (error) {
    if (!stop.signal.aborted || (error as Error).name !== 'AbortError') throw error;
    process.stderr.write(`vivarium ${name}: interrupted; nothing was written\n`);
    return null;
  }
}
