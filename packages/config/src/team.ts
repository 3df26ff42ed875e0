import { accessRule } from './access.ts';
import { alerts } from './alerts.ts';
import type { ConfigError } from './config-error.ts';
import { type DeclaredEnsemble, ensemble, FOLDER_NAME } from './ensemble.ts';
import { Field, list, mapping, type Schema, type ValueOf } from './field.ts';
import { isLoopback } from './loopback.ts';
import { isWildcard, server } from './server.ts';
import { signIn } from './sign-in.ts';
import { warnAboutTeam } from './team-warnings.ts';
import type { YamlValue } from './yaml-value.ts';

/** The validated content of vivarium.yaml, which configures a dashboard shared by a team. Paths are absolute. */
export type DeclaredTeam = ValueOf<typeof content>;

const VERSION = 1;
/**
 * No ensemble may use this name. In API URLs it is an alias for the first ensemble. In the data folder it is reserved
 * for the embedded members.
 */
const RESERVED_NAME = 'local';

const sections = {
  version: new Field({ const: VERSION, description: 'File format version.' }, (at) => at.text())
    .check((version) =>
      version === String(VERSION) ? null : `this release supports only version ${VERSION}`,
    )
    .required(`start the file with "version: ${VERSION}"`),
  server,
  login: signIn.as('signIn'),
  ensembles: list('Ensembles to monitor.', ensemble)
    .check(checkNames)
    .required(({ at }) => at.wrong('no ensemble is declared: add [{ name: prod, connect: zk1:2181 }]')),
  access: list('Role assignments. Anything not listed here is denied.', accessRule),
  alerts: alerts.optional(),
};
export const SECTIONS: readonly string[] = Object.keys(sections);

const content = mapping('A team server.', sections).map(({ version: _, ...keys }) => ({ ...keys }) as const);
export const team: Field<DeclaredTeam> = content
  .map((keys, at) => ({ ...keys, access: withTargets(keys.access, keys.ensembles, at.key('access')) }))
  .check(checkProtection)
  .map((keys, at) => {
    // Alert rules match in any letter case, so they stay as they are written.
    withTargets(keys.alerts?.rules ?? [], keys.ensembles, at.key('alerts').key('rules'));
    warnAboutTeam(keys, at);
    return keys;
  });

/** JSON Schema of a vivarium.yaml, for editors. */
export const TEAM_SCHEMA: Schema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'vivarium.yaml',
  ...team.schema,
};

function checkNames(ensembles: readonly DeclaredEnsemble[], at: YamlValue): ConfigError | null {
  const names = ensembles.map(({ name }) => name);
  for (const [index, name] of names.entries()) {
    const key = at.items()[index]!.key('name');
    if (!FOLDER_NAME.test(name))
      return key.wrong(`"${name}" must be lowercase because it is used as a directory name`);
    if (name === RESERVED_NAME) return key.wrong(`"${name}" is reserved: choose another name`);
    if (names.indexOf(name) < index) return key.wrong(`another ensemble is already named ${name}`);
  }
  return null;
}

/**
 * Returns access or alert rules with their names and tags spelled as the ensembles spell them. An exact match excludes
 * other spellings, so that a rule for `tag:prod` gives no rights on a second ensemble with the tag PROD.
 *
 * @throws ConfigError if no ensemble matches one
 */
function withTargets<Rule extends { readonly on: readonly string[] }>(
  rules: readonly Rule[],
  ensembles: readonly DeclaredEnsemble[],
  at: YamlValue,
): readonly Rule[] {
  const tags = new Set(ensembles.flatMap(({ tag }) => (tag === null ? [] : [`tag:${tag}`])));
  const names = [...ensembles.map(({ name }) => name), ...tags];
  return rules.map((rule, index) => {
    const on = rule.on.flatMap((written) => {
      if (written === '*' || names.includes(written)) return [written];
      const similar = names.filter((name) => name.toLowerCase() === written.toLowerCase());
      if (similar.length > 0) return similar;
      const key = at.items()[index]!.key('on');
      throw key.wrong(`no ensemble matches ${written}: choose from ${names.join(', ')}, or '*'`);
    });
    return { ...rule, on };
  });
}

/** Checks that a server that other machines can reach has sign-in, access rules and, unless it is a trial, TLS. */
function checkProtection({ server, signIn, access }: DeclaredTeam, at: YamlValue): ConfigError | null {
  const { host } = server.listen;
  if (isLoopback(host)) return null;
  const isPlain = server.tls === null && server.trustedProxies.length === 0;
  // Behind a published or forwarded port, browsers open a loopback address, and any other is refused.
  const isTrial = isPlain && isLoopback(server.publicUrl.hostname.replace(/^\[|\]$/g, ''));
  const hasLogin = isTrial ? signIn.local || signIn.oidc !== null : !at.key('login').isMissing;
  const missing = [
    ...(hasLogin ? [] : ['login']),
    ...(access.length === 0 ? ['access'] : []),
    ...(isPlain && !isTrial ? ['server.tls or server.trustedProxies'] : []),
  ];
  const listen = at.key('server').key('listen');
  if (missing.length > 0)
    return listen.wrong(
      `other machines can reach ${host}, which requires ${missing.join(', and ')}: add the missing settings, or listen on 127.0.0.1`,
    );
  const publicUrl = at.key('server').key('publicUrl');
  if (isTrial || !publicUrl.isMissing || !isWildcard(host)) return null;
  return publicUrl.wrong('is missing: specify the URL that users open, such as https://zk.example.com');
}
