import type { ApplicationMessages } from '../../application.ts';
import type { Declaration } from './declaration.ts';
import type { en } from './en.ts';

/** Returns the words of a declared application. `kinds` pairs each key of its `znodes` with what that znode is. */
export function textsOf(
  t: typeof en,
  { name, leader, election, members }: Declaration,
  kinds: readonly (readonly [key: string, kind: keyof typeof en.znodes])[],
): ApplicationMessages {
  const paths = [leader ?? election, members?.path].filter((path) => path != null);
  return {
    ...t.nouns,
    // With only queues, ZooKeeper shows none of its processes.
    summary: ({ backlogs = [] }) => (paths.length === 0 ? t.onlyQueues(backlogs.length) : undefined),
    advice: {
      gone: () => t.gone(name, paths, members === null),
      noLeader: () => t.noLeader(name),
      backlog: ({ backlog }) => t.backlog(name, backlog.path),
    },
    znodes: Object.fromEntries(kinds.map(([key, kind]) => [key, () => t.znodes[kind]])),
  };
}
