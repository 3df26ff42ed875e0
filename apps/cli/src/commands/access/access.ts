import { parseArgs } from 'node:util';
import { explainAccess, RIGHTS } from '@vivarium/server';
import { teamSource } from '../../flags/team-source.ts';
import { UsageError } from '../../flags/usage-error.ts';

const EXPLAIN = 'usage: "vivarium access explain USER [PERMISSION] [ENSEMBLE] [PATH] --config vivarium.yaml"';

/** Runs `vivarium access explain`. Returns exit code 1 if `args` name a right that the user lacks, otherwise 0. */
export async function accessCommand(args: readonly string[]): Promise<number> {
  const { positionals, values } = read(args);
  const [verb, user, right, ensemble, path, ...more] = positionals;
  const { group = [] } = values;
  const config = teamSource(values.config);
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
  process.stdout.write(`${lines.join('\n')}\n`);
  return isAllowed ? 0 : 1;
}

/** @throws UsageError */
function read(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: { config: { type: 'string' }, group: { type: 'string', multiple: true } },
    });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
