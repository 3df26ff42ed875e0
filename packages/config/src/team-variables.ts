import { existsSync } from 'node:fs';
import type { Document } from 'yaml';
import { ConfigError, NO_VALUE, VALUE_NEEDED } from './config-error.ts';
import { decodedText, isRegularFile } from './decoded-text.ts';
import { type Environment, secretWarning } from './read-secret.ts';
import { looksLikePath, looksLikeVariable, REDACTED, withoutPasswords, withoutToken } from './redact.ts';
import { TEAM_SCHEMA } from './team.ts';
import {
  ADMIN_ENV,
  ADMIN_FILE,
  ADMIN_USER,
  OF_ADMIN,
  OF_OTHERS,
  OF_TESTS,
  unknownVariable,
} from './unknown-variables.ts';
import { type KeyPath, keyOf, variableOf } from './variable-names.ts';

/** The path of a vivarium.yaml, or variables that stand for one. */
export type TeamSource = string | { readonly env: Environment };

type Admin = { readonly name: string } & (
  | { readonly passwordFile: string }
  | { readonly passwordEnv: string }
);
type Warn = (warning: string) => void;

/** An unknown variable in one of these sections stops the start. Any other gets a warning. */
const OF_SECTION = /^VIVARIUM_(?:SERVER|LOGIN|ENSEMBLES?|ACCESS|ALERTS|ADMIN)(?:_|$)/;
/** These may not be empty. `WRITES` sets no key, but the chart makes it from a `writes:` without a value. */
const OF_SAFEGUARD = /^VIVARIUM_ENSEMBLES_\d+_(?:TAG|WRITES(?:_MODE|_REASON|_APPROVAL|_APPROVER)?)$/;
/** Kubernetes sets these for each service, which may well be called `vivarium-server`. */
const SERVICE_LINK = /_SERVICE_(?:HOST|PORT)|_PORT_\d+_(?:TCP|UDP|SCTP)|_PORT=(?:tcp|udp|sctp):/;
const SECRET_NAME = /\benv["']?\s*:\s*["']?(\w+)/g;
/** `docker run --env-file` keeps quotes and comments, and nothing replaces a variable in them. */
const UNPARSED = /^(["']).*\1$|\s#|\$[{(]\w+/s;

/** Whether a variable sets a key. A similar name does not count, because it may hold a secret of a vivarium.yaml. */
export function hasTeamVariables(env: Environment): boolean {
  return variablesIn(env).some(([name, value]) => value !== '' && name !== ADMIN_USER && isKnown(name));
}

/** Returns the first account that the variables declare, if any. @throws ConfigError */
export function adminOf(env: Environment): Admin | null {
  const [user, passwordFile, passwordEnv] = OF_ADMIN.map((variable) => env[variable]?.trim());
  const name = user || 'admin';
  if (passwordFile && passwordEnv)
    throw new ConfigError(`${ADMIN_ENV}: cannot be combined with ${ADMIN_FILE}`);
  if (passwordFile) return { name, passwordFile };
  if (passwordEnv) return { name, passwordEnv };
  if (user) throw new ConfigError(`${ADMIN_USER}: also set ${ADMIN_FILE} to a password file`);
  return null;
}

/**
 * Returns a warning for each variable, for a command that takes its settings from flags or files.
 *
 * @param files are searched for the names of secrets as text, because a command may read only one of their sections
 * @param noEffect begins with "has no effect", and says what to do instead
 */
export function unreadVariables(env: Environment, files: readonly string[], noEffect: string): string[] {
  const secrets = files
    .filter(isRegularFile)
    .flatMap((file) => [...decodedText(file, 'replace').matchAll(SECRET_NAME)].map(([, name]) => name));
  return variablesIn(env).flatMap(([name, value]) => {
    if (secrets.includes(name)) return value === '' ? `${name}: has no value: set it to the secret` : [];
    return isKnown(name) ? `${name}: ${noEffect}` : unknownVariable(name, noEffect);
  });
}

/**
 * Returns the vivarium.yaml that the variables stand for. Each value has its variable as a comment.
 * Files and variables thus share one reader, and an added key needs no code for its variable.
 *
 * @param warn receives each variable that has no effect, or probably another one than intended
 * @throws ConfigError for a variable of a section that sets no key
 */
export async function yamlOfVariables(env: Environment, warn: Warn = () => undefined): Promise<string> {
  return (await documentOf(env, warn)).toString({ lineWidth: 0 });
}

/** Like `yamlOfVariables`, without anything that may be a secret. */
export async function printableYamlOf(env: Environment): Promise<string> {
  const { visit } = await import('yaml');
  const document = await documentOf(env, () => undefined);
  visit(document, {
    Scalar(_, node) {
      if (typeof node.value === 'string') node.value = printable(node.comment ?? '', node.value, env);
    },
  });
  return document.toString({ lineWidth: 0 });
}

function printable(variable: string, value: string, env: Environment): string {
  if (variable.endsWith('_ENV')) return value in env || looksLikeVariable(value) ? value : REDACTED;
  if (variable.endsWith('_FILE')) return looksLikePath(value) || existsSync(value) ? value : REDACTED;
  return /_(?:WEBHOOK|ALERTMANAGER)$/.test(variable) ? withoutToken(value) : withoutPasswords(value);
}

async function documentOf(env: Environment, warn: Warn): Promise<Document> {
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
          `${variable}: ${other}_${lengthAt(above)} is missing: indexes must start at 0 and have no gaps`,
        );
    }
    const node = document.createNode(value, { flow: true });
    node.comment = ` ${variable}`;
    document.setIn(path, node);
  };
  const empty = new Map<string, KeyPath>();
  for (const [variable, text] of variables) {
    if (text === '' && OF_SAFEGUARD.test(variable)) throw new ConfigError(`${variable}: ${VALUE_NEEDED}`);
    checkVariable(variable, text, warn);
    const key = keyOf(variable, TEAM_SCHEMA);
    if (key === null) continue;
    const value = key.isList ? text.split(/\s*[,\n]\s*/).filter(Boolean) : text;
    const isGuard = key.path.includes('mask') || key.path.includes('protect');
    if (isGuard && value.length === 0)
      throw new ConfigError(`${variable}: has no value: add paths, such as /a,/b, or use [] for none`);
    // An empty `below`, or an empty item of it, stays: a rule without `below` allows all writes.
    if (value.length > 0 || key.path.includes('below'))
      set(key.path, isGuard && key.isList && text === '[]' ? [] : value, variable);
    else empty.set(variable, key.path);
  }
  // An empty variable creates no section, which could lack its required keys. An empty `encryptTo` stops the backups.
  for (const [variable, path] of empty) {
    const keys = path.slice(0, path.indexOf('encryptTo') + 1);
    const hasEnsemble = document.hasIn(path.slice(0, 2));
    if (keys.length > 0 && hasEnsemble && !document.hasIn(keys)) set(keys, null, variable);
    else warn(`${variable}: ${NO_VALUE}`);
  }
  const admin = adminOf(env);
  if (admin !== null) {
    const [variable, source] =
      'passwordFile' in admin
        ? [ADMIN_FILE, { file: admin.passwordFile }]
        : [ADMIN_ENV, { env: admin.passwordEnv }];
    const warning = secretWarning(source, env);
    if (warning !== null) warn(`${variable}: ${warning}`);
    if (!document.hasIn(['login', 'local'])) set(['login', 'local'], true, variable);
    set(['access', lengthAt(['access'])], { role: 'admin', to: `local:${admin.name}`, on: '*' }, variable);
  }
  return document;
}

/** @throws ConfigError */
function checkVariable(variable: string, value: string, warn: Warn): void {
  if (!isKnown(variable)) {
    if (value !== '' && OF_SECTION.test(variable)) throw new ConfigError(unknownVariable(variable));
    warn(unknownVariable(variable));
  } else if (value === '' && OF_ADMIN.includes(variable)) warn(`${variable}: ${NO_VALUE}`);
  else if (UNPARSED.test(value) && !variable.endsWith('_TITLE'))
    warn(`${variable}: the value includes quotes, a comment or a variable name: set only the value itself`);
}

function isKnown(variable: string): boolean {
  return OF_ADMIN.includes(variable) || keyOf(variable, TEAM_SCHEMA) !== null;
}

/** Returns the variables that may be meant as settings, with the items of each list in order. */
function variablesIn(env: Environment): (readonly [variable: string, value: string])[] {
  // A variable that a key `env` names holds a secret, whatever it is called.
  const secrets = Object.keys(env).flatMap((name) =>
    OF_SECTION.test(name) && name.endsWith('_ENV') ? env[name]?.trim() : [],
  );
  return Object.entries(env)
    .map(([name, value = '']) => [name, value.trim()] as const)
    .filter(([name, value]) => /^VIVARIUM_/i.test(name) && !SERVICE_LINK.test(`${name}=${value.slice(0, 5)}`))
    .filter(([name]) => !secrets.includes(name) && !OF_OTHERS.includes(name) && !OF_TESTS.test(name))
    .sort(([one], [other]) => one.localeCompare(other, 'en', { numeric: true }));
}
