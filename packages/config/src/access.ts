import { mapping, type ValueOf } from './field.ts';
import { choice, texts, znodePaths } from './field-types.ts';

/** One rule of the section `access:`, with its line in the file for messages that cite it. */
export type DeclaredAccess = ValueOf<typeof accessRule>;
export type Role = DeclaredAccess['role'];

const ROLES = ['viewer', 'editor', 'operator', 'admin'] as const;
const SUBJECT = /^(?:user|group|local|token):\S/;

export const accessRule = mapping('A role for people on ensembles.', {
  role: choice('The role.', ROLES).required(`one of ${ROLES.join(', ')}`),
  to: texts('Who.', 'user:, group:, local: or token: with a name.', (name) =>
    SUBJECT.test(name)
      ? null
      : `"${name}" has no prefix: write user:, group:, local: or token: before the name`,
  ).required(({ at, unknownKey }) => unknownKey ?? at.wrong('is missing: who gets the role, as [group:sre]')),
  on: texts('Where.', "Name of an ensemble, tag:PROD, or '*'.").required(
    ({ at, unknownKey }) => unknownKey ?? at.wrong("is missing: names of ensembles, tag:PROD, or '*'"),
  ),
  /** Empty for everywhere. */
  below: znodePaths('Paths at and below which the role may write.'),
}).map((keys, { line }) => ({ ...keys, line }) as const);
