import type { Catalogue } from '../i18n/message.ts';

export const en = {
  title: ({ names }) => `Multiple servers are responding at ${names}, possibly behind a load balancer.`,
  effect:
    'Their modes and metrics are unknown, and connection and watch lists come from only one server at a time.',
  standalone:
    'These servers are running in standalone mode, so each has its own tree, and a client could see any one of them.',
  fix: 'To see the servers separately, list each server’s address, for example host1:2181,host2:2181,host3:2181.',
  'others.title': 'Enter the addresses of the other members.',
  'others.why': ({ name }) =>
    `The other members may be serving requests, but ${name} cannot list them until it is serving requests itself.`,
  'others.field': 'Other members',
  'others.add': 'Add…',
} satisfies Catalogue;
