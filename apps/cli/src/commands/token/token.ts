import { parseArgs } from 'node:util';
import { ApiTokens, isTokenName } from '@vivarium/server';
import { DAY_MS } from '@vivarium/timeline';
import { openLoginStore, parsed, STORE_OPTIONS } from '../../flags/login-store.ts';
import { UsageError } from '../../flags/usage-error.ts';

const DEFAULT_DAYS = 90;
const DAYS_MAX = 3_650;

/** Runs `vivarium token …`. @throws UsageError */
export async function tokenCommand(args: readonly string[]): Promise<number> {
  const { positionals, values } = parsed(() =>
    parseArgs({
      args: [...args],
      options: { ...STORE_OPTIONS, days: { type: 'string' } },
      allowPositionals: true,
    }),
  );
  const [verb = '', name, ...more] = positionals;
  if (
    !['add', 'list', 'remove'].includes(verb) ||
    (verb === 'list') !== (name === undefined) ||
    more.length > 0
  )
    throw new UsageError('usage: "vivarium token add NAME", "remove NAME" or "list"');
  const days = values.days ?? String(DEFAULT_DAYS);
  if (!/^[0-9]{1,4}$/.test(days) || Number(days) < 1 || Number(days) > DAYS_MAX)
    throw new UsageError(`--days ${days}: must be a number from 1 to ${DAYS_MAX}`);
  const { dataDir } = await openLoginStore(values);
  const tokens = new ApiTokens(dataDir, Date.now);
  if (name === undefined) {
    for (const each of tokens.list())
      print(`${each.name}  ${Date.parse(each.until) > Date.now() ? 'until' : 'expired'} ${each.until}`);
    return 0;
  }
  if (!isTokenName(name))
    throw new UsageError(
      `${name}: names must start with a letter or digit and contain only lowercase letters, digits and . _ -`,
    );
  if (verb === 'add') {
    const token = await tokens.add(name, Number(days) * DAY_MS);
    // Only the token itself is written to standard output, so that a script can store it.
    process.stderr.write(
      `Valid for ${days} ${Number(days) === 1 ? 'day' : 'days'} with the permissions of token:${name}. It will not be shown again:\n`,
    );
    print(token);
  } else if (await tokens.remove(name)) print(`Removed ${name}`);
  else throw new UsageError(`token ${name} does not exist; run "vivarium token list" to see all tokens`);
  return 0;
}

const print = (line: string): void => void process.stdout.write(`${line}\n`);
