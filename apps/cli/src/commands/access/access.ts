import { explainAccess, RIGHTS } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { teamSource } from '../../flags/team-source.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

const EXPLAIN = 'usage: "vivarium access explain USER [PERMISSION] [ENSEMBLE] [PATH] --config vivarium.yaml"';

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const [verb, user, right, ensemble, path, ...more] = operands;
  const { group = [] } = flags;
  const config = teamSource(flags.config);
  if (verb !== 'explain' || user === undefined || config === undefined || more.length > 0)
    throw new UsageError(EXPLAIN);
  const knownRight = RIGHTS.find((each) => each === right);
  if (right !== undefined && knownRight === undefined)
    throw new UsageError(`${right} is not a permission; use one of ${RIGHTS.join(', ')}`);
  if (path !== undefined && !path.startsWith('/')) throw new UsageError(`${path}: a path must start with /`);
  const { lines, isAllowed } = await explainAccess({
    file: config,
    user,
    groups: group,
    ...(knownRight === undefined ? {} : { right: knownRight }),
    ...(ensemble === undefined ? {} : { ensemble }),
    ...(path === undefined ? {} : { path }),
  });
  terminal.write(`${lines.join('\n')}\n`);
  return isAllowed ? 0 : 1;
}
