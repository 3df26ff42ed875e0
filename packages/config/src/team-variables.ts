import { ConfigError } from './config-error.ts';
import type { Environment } from './read-secret.ts';
import { TEAM_SCHEMA } from './team.ts';
import { type KeyPath, keyOf, variableOf } from './variable-names.ts';

/** The path of a vivarium.yaml, or variables that stand for one. */
export type TeamSource = string | { readonly env: Environment };

const OF_TEAM = /^VIVARIUM_(?:SERVER|LOGIN|ENSEMBLES?|ACCESS|ALERTS|ADMIN)(?:_|$)/;
/** Kubernetes sets these for each service, which may well be called `vivarium-server`. */
const SERVICE_LINK = /_SERVICE_(?:HOST|PORT)|_PORT_\d+_(?:TCP|UDP)|_PORT=(?:tcp|udp):/;
const OF_BELOW = /_BELOW(?:_\d+)?$/;
const ADMIN_USER = 'VIVARIUM_ADMIN_USER';
const ADMIN_FILE = 'VIVARIUM_ADMIN_PASSWORD_FILE';

/** Whether a variable sets a key. A similar name does not count, because it may hold a secret of a vivarium.yaml. */
export function hasTeamVariables(env: Environment): boolean {
  return variablesIn(env).some(([name]) => name === ADMIN_FILE || keyOf(name, TEAM_SCHEMA) !== null);
}

/** Returns the first account that the variables declare, if any. @throws ConfigError */
export function adminOf(env: Environment): { readonly name: string; readonly passwordFile: string } | null {
  const { [ADMIN_USER]: name, [ADMIN_FILE]: passwordFile } = env;
  if (passwordFile) return { name: name?.trim() || 'admin', passwordFile };
  if (name) throw new ConfigError(`${ADMIN_USER}: set ${ADMIN_FILE} too, to a file with the password`);
  return null;
}

/**
 * Returns the vivarium.yaml that the variables stand for. Each value has its variable as a comment.
 *
 * @throws ConfigError for a variable that sets no key
 */
export async function yamlOfVariables(env: Environment): Promise<string> {
  const { Document, isSeq } = await import('yaml');
  const document = new Document({ version: 1 });
  const variables = new Map(variablesIn(env));
  const lengthAt = (path: KeyPath): number => {
    const list = document.getIn(path);
    return isSeq(list) ? list.items.length : 0;
  };
  const set = (path: KeyPath, value: unknown, variable: string): void => {
    for (const [depth, key] of path.entries()) {
      const above = path.slice(0, depth);
      const other = variableOf(above.join('.'));
      if (depth > 0 && variables.get(other))
        throw new ConfigError(`${variable}: remove ${other}, which sets the same key`);
      if (typeof key === 'number' && key > lengthAt(above))
        throw new ConfigError(
          `${variable}: there is no ${other}_${lengthAt(above)}: count from 0, without gaps`,
        );
    }
    const node = document.createNode(value, { flow: true });
    node.comment = ` ${variable}`;
    document.setIn(path, node);
  };
  for (const [variable, value] of variables) {
    if (variable === ADMIN_USER || variable === ADMIN_FILE) continue;
    const key = keyOf(variable, TEAM_SCHEMA);
    if (key === null) throw unknownVariable(variable);
    set(key.path, key.isList ? value.split(/\s*[,\n]\s*/).filter(Boolean) : value, variable);
  }
  const admin = adminOf(env);
  if (admin !== null) {
    if (!document.hasIn(['login', 'local'])) set(['login', 'local'], true, ADMIN_FILE);
    set(['access', lengthAt(['access'])], { role: 'admin', to: `local:${admin.name}`, on: '*' }, ADMIN_FILE);
  }
  return document.toString({ lineWidth: 0 });
}

/** Returns the variables of a team, with the items of each list in order. An empty one counts as not set. */
function variablesIn(env: Environment): (readonly [variable: string, value: string])[] {
  // A variable that a key `env` names holds a secret, whatever it is called.
  const secrets = Object.keys(env).flatMap((name) =>
    OF_TEAM.test(name) && name.endsWith('_ENV') ? env[name]?.trim() : [],
  );
  return (
    Object.entries(env)
      .map(([name, value = '']) => [name, value.trim()] as const)
      .filter(([name, value]) => OF_TEAM.test(name) && !SERVICE_LINK.test(`${name}=${value.slice(0, 4)}`))
      // An empty `below`, or an empty item of it, stays: a rule without `below` allows all writes.
      .filter(([name, value]) => (value !== '' || OF_BELOW.test(name)) && !secrets.includes(name))
      .sort(([one], [other]) => one.localeCompare(other, 'en', { numeric: true }))
  );
}

/** The message never has the value, which may be a password. */
function unknownVariable(variable: string): ConfigError {
  const file = `${variable}_FILE`;
  return new ConfigError(
    file === ADMIN_FILE || keyOf(file, TEAM_SCHEMA) !== null
      ? `${variable}: put the secret into a file, and set ${file} to its path`
      : `${variable}: no setting has this name: write the path of a key of vivarium.yaml, as VIVARIUM_ENSEMBLES_0_CONNECT`,
  );
}
