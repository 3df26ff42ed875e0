import { dirname } from 'node:path';
import type { Node } from 'yaml';
import type { DeclaredEnsemble } from './declared-ensemble.ts';
import type { DeclaredAccess, DeclaredTeam, Role } from './declared-team.ts';
import { alertsIn, type KnownRules } from './read-alerts.ts';
import { ensembleIn, type ParseConnect } from './read-ensemble.ts';
import { serverIn } from './read-server.ts';
import { signInOf } from './read-sign-in.ts';
import { TEAM_SECTIONS } from './team-sections.ts';
import { YamlFields, YamlFile } from './yaml-fields.ts';

const VERSION = '1';
/** Valid ensemble name. Lower case only, because it is also used as a folder name. */
const NAME = /^[a-z0-9][a-z0-9._-]{0,62}$/;
/**
 * No ensemble may use this name. In API URLs it is an alias for the first ensemble. In the data folder it is reserved
 * for the embedded members.
 */
const RESERVED_NAME = 'local';
const ROLES: readonly Role[] = ['viewer', 'editor', 'operator', 'admin'];
const SUBJECT = /^(?:user|group|local|token):\S/;

export interface TeamParsers {
  readonly parseConnect: ParseConnect;
  /** The supported alert rules. */
  readonly rules: KnownRules;
}

/**
 * Reads a vivarium.yaml.
 *
 * @throws ConfigError with line, column and how to fix it
 */
export function readTeam(path: string, text: string, { parseConnect, rules }: TeamParsers): DeclaredTeam {
  const file = new YamlFile(path, text);
  const folder = dirname(path);
  if (file.root === null)
    throw file.wrong(null, '', 'the file is empty: begin with "version: 1" and "ensembles:"');
  const whole = new YamlFields(file, file.root, '');
  for (const section of TEAM_SECTIONS) whole.node(section);
  whole.end();
  const version = whole.required('version', 'begin the file with "version: 1"');
  if (version !== VERSION) throw whole.wrong('version', `this release reads version ${VERSION}`);
  const section = whole.fields('server');
  const login = whole.fields('login');
  const ensembles = ensemblesIn(file, whole, folder, parseConnect);
  const access = whole.list('access', (node, place) => accessIn(file, node, place, ensembles));
  const alerts = whole.fields('alerts');
  const team: DeclaredTeam = {
    server: serverIn(section, folder, {
      isSignInDeclared: login !== null,
      hasAccess: access.length > 0,
    }),
    signIn: signInOf(login, folder),
    ensembles,
    access,
    alerts: alerts === null ? null : alertsIn(file, alerts, folder, rules, namesOf(ensembles)),
  };
  return team;
}

function ensemblesIn(
  file: YamlFile,
  whole: YamlFields,
  folder: string,
  parseConnect: ParseConnect,
): DeclaredEnsemble[] {
  const names = new Set<string>();
  const found = whole.list('ensembles', (node, place) => {
    const ensemble = ensembleIn(file, node, place, folder, parseConnect);
    const { name } = ensemble;
    const wrong = (message: string) => new YamlFields(file, node, place).wrong('name', message);
    if (!NAME.test(name)) throw wrong(`"${name}" is also the name of a folder: write lower-case letters`);
    if (name === RESERVED_NAME) throw wrong(`"${name}" is reserved: choose another name`);
    if (names.has(name)) throw wrong(`another ensemble is called ${name} already`);
    names.add(name);
    return ensemble;
  });
  if (found.length === 0)
    throw whole.wrong('ensembles', 'no ensemble is declared: write [{ name: prod, connect: zk1:2181 }]');
  return found;
}

function accessIn(
  file: YamlFile,
  node: Node,
  place: string,
  ensembles: readonly DeclaredEnsemble[],
): DeclaredAccess {
  const line = new YamlFields(file, node, place);
  line.required('role', `one of ${ROLES.join(', ')}`);
  const found: DeclaredAccess = {
    role: line.choice('role', ROLES) as Role,
    to: line.texts('to'),
    on: line.texts('on'),
    below: line.paths('below'),
    line: file.lineOf(node),
  };
  line.end();
  if (found.to.length === 0) throw line.wrong('to', 'is missing: who gets the role, as [group:sre]');
  const stranger = found.to.find((each) => !SUBJECT.test(each));
  if (stranger !== undefined)
    throw line.wrong(
      'to',
      `"${stranger}" has no prefix: write user:, group:, local: or token: before the name`,
    );
  if (found.on.length === 0) throw line.wrong('on', "is missing: names of ensembles, tag:PROD, or '*'");
  const unknown = found.on.find((each) => !isEnsemble(each, ensembles));
  if (unknown !== undefined)
    throw line.wrong(
      'on',
      `no ensemble matches ${unknown}: there are ${namesOf(ensembles).join(', ')}, or '*'`,
    );
  return found;
}

function isEnsemble(text: string, ensembles: readonly DeclaredEnsemble[]): boolean {
  return text === '*' || namesOf(ensembles).includes(text);
}

/** Returns the ensemble names and tags that access and alert rules may refer to, besides `*`. */
function namesOf(ensembles: readonly DeclaredEnsemble[]): string[] {
  const tags = new Set(ensembles.flatMap(({ tag }) => (tag === null ? [] : [`tag:${tag}`])));
  return [...ensembles.map(({ name }) => name), ...tags];
}
