import type { Catalogue } from '../i18n/message.ts';

export const en = {
  title: ({ names }) => `Several servers answer at ${names}, as behind a load balancer.`,
  effect:
    'Their modes and metrics are unknown, and lists of connections and watches come from one at a time.',
  standalone: 'They run standalone, so each has a tree of its own, and this page shows any one of them.',
  fix: 'To see each server, connect with the address of each: host1:2181,host2:2181,host3:2181.',
} satisfies Catalogue;
