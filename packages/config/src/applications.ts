import { list, mapping, type ValueOf } from './field.ts';
import { count, text } from './field-types.ts';
import type { YamlValue } from './yaml-value.ts';

/** A validated entry of `applications:`. Its paths begin at the ensemble's chroot, and lie at or below `root`. */
export type DeclaredApplication = ValueOf<typeof application>;

function pathMistake(path: string): string | null {
  if (!path.startsWith('/')) return `${path} is not a valid path: use /${path}`;
  const isValid = path.split('/').every((name, at) => at === 0 || !['', '.', '..'].includes(name));
  if (path === '/') return "specify the application's znode, such as /billing";
  return isValid ? null : `${path} is not a valid path: remove "//", ".", ".." and any trailing slash`;
}

const znode = (description: string) => text(description).withSchema({ pattern: '^/' }).check(pathMistake);

const members = mapping('The znode whose ephemeral children represent running members.', {
  path: znode('Path of that znode.').required("specify the members' parent znode, such as /billing/workers"),
  atLeast: count('Reports a finding below this member count.').default(1),
}).optional();

const queue = mapping('A znode whose children represent queued work.', {
  path: znode('Path of that znode.').required("specify the entries' parent znode, such as /billing/tasks"),
  limit: count('Reports a finding at this many entries.').required(
    'specify the queue length to report, such as limit: 1000',
  ),
});

const application = mapping('An application that Vivarium does not detect automatically.', {
  name: text('Display name.')
    .check((name) => (/^\S.{0,62}$/.test(name) ? null : 'must be one line of 1 to 63 characters'))
    .required('add a short name, such as name: billing'),
  root: znode("The application's root znode.").required(
    "specify the application's root znode, such as root: /billing",
  ),
  leader: znode('The ephemeral znode held by the leader.'),
  election: znode('The znode whose lowest sequential child is the leader.'),
  members,
  queues: list("The application's queues.", queue).check((all, at) => repeated(all, 'path', at)),
}).check(({ root, leader, election, members, queues }, at) => {
  if (leader !== null && election !== null)
    return at.key('election').wrong('an application has only one leader: remove either election or leader');
  const items = at.key('queues').items();
  const paths: (readonly [string | null, YamlValue])[] = [
    [leader, at.key('leader')],
    [election, at.key('election')],
    [members?.path ?? null, at.key('members').key('path')],
    ...items.map((item, index) => [queues[index]?.path ?? null, item.key('path')] as const),
  ];
  const [path, key] = paths.find(([each]) => each !== null && !`${each}/`.startsWith(`${root}/`)) ?? [];
  return (
    key?.wrong(`${path} is outside the root ${root}: use an absolute path under it, or change root`) ?? null
  );
});

/** Returns an error at the first item whose `key` repeats that of an earlier one. */
function repeated<Key extends string>(
  all: readonly Readonly<Record<Key, string>>[],
  key: Key,
  at: YamlValue,
) {
  const values = all.map((each) => each[key]);
  const index = values.findIndex((value, position) => values.indexOf(value) !== position);
  return (
    at.items()[index]?.key(key).wrong(`${values[index]} is used twice: change or remove one of them`) ?? null
  );
}

export const applications = list(
  'Custom applications for the Applications and Health pages.',
  application,
).check((all, at) => repeated(all, 'name', at) ?? repeated(all, 'root', at));
