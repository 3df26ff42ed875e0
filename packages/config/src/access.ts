import { mapping, type ValueOf } from './field.ts';
import { choice, flag, texts } from './field-types.ts';
import { allowedPaths } from './guard-paths.ts';

/** One rule of the section `access:`, with its line in the file for messages that cite it. */
export type DeclaredAccess = ValueOf<typeof accessRule>;

export interface RuleExtras {
  readonly line: number;
  /** Set if `below` is written without a path. */
  readonly writesNowhere?: true;
  /** Set if the rule grants the right `backup`, which no role includes. */
  readonly hasBackups?: true;
}

const ROLES = ['viewer', 'editor', 'operator', 'admin'] as const;
const SUBJECT = /^(?:user|group|local|token):\S/;

export const accessRule = mapping('Grants a role on ensembles.', {
  role: choice('The role that this rule grants.', ROLES).required(`one of ${ROLES.join(', ')}`),
  to: texts('Who gets the role.', 'A name prefixed with user:, group:, local: or token:.', (name) =>
    SUBJECT.test(name)
      ? null
      : `"${name}" has no prefix: add user:, group:, local: or token: before the name`,
  ).required(
    ({ at, unknownKey }) =>
      unknownKey ?? at.wrong('is missing: specify who gets the role, such as [group:sre]'),
  ),
  on: texts('Ensembles that the role applies to.', "Ensemble name, tag:PROD, or '*'.").required(
    ({ at, unknownKey }) => unknownKey ?? at.wrong("is missing: specify ensemble names, tag:PROD, or '*'"),
  ),
  /** Empty for everywhere, unless `writesNowhere` is set. */
  below: allowedPaths('Subtrees that the role can write to. Default: everywhere.'),
  backups: flag('Allows creating, opening, downloading and deleting backups, which contain all secrets.'),
}).map(({ backups, ...keys }, at): typeof keys & RuleExtras => {
  const { line } = at;
  if (backups === true) {
    if (keys.role !== 'operator' && keys.role !== 'admin')
      throw at.key('backups').wrong('requires the operator or admin role');
    if (keys.below.length > 0 || at.key('below').isEmpty)
      throw at
        .key('backups')
        .wrong('cannot be combined with below, because a backup contains the whole tree');
    return { ...keys, line, hasBackups: true };
  }
  if (!at.key('below').isEmpty || keys.role === 'viewer') return { ...keys, line };
  at.key('below').warn(
    'lists no paths, so this rule allows no writes: add paths, or remove below to allow all',
  );
  return { ...keys, line, writesNowhere: true };
});
