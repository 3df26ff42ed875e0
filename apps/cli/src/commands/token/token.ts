import { ApiTokens, isTokenName } from '@vivarium/server';
import { DAY_MS } from '@vivarium/timeline';
import type { Input } from '../../flags/command.ts';
import { openLoginStore } from '../../flags/login-store.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

const DEFAULT_DAYS = 90;

export async function run(
  { flags, operands }: Input<typeof FLAGS>,
  { print, notify }: Terminal,
): Promise<number> {
  const [verb = '', name, ...more] = operands;
  if (
    !['add', 'list', 'remove'].includes(verb) ||
    (verb === 'list') !== (name === undefined) ||
    more.length > 0
  )
    throw new UsageError('usage: "vivarium token add NAME", "remove NAME" or "list"');
  const { days = DEFAULT_DAYS } = flags;
  const { dataDir } = await openLoginStore(flags);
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
    const token = await tokens.add(name, days * DAY_MS);
    // Only the token itself is written to standard output, so that a script can store it.
    notify(
      `Valid for ${days} ${days === 1 ? 'day' : 'days'} with the permissions of token:${name}. It will not be shown again:`,
    );
    print(token);
  } else if (await tokens.remove(name)) print(`Removed ${name}`);
  else throw new UsageError(`token ${name} does not exist; run "vivarium token list" to see all tokens`);
  return 0;
}
