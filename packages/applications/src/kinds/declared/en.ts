import { count, type FindingText, plural } from '@vivarium/base';
import type { ApplicationMessages, MeaningMessages } from '../../application.ts';
import type { Advice } from '../../model/problem.ts';

const nouns: Pick<ApplicationMessages, 'process' | 'roles' | 'leaders'> = {
  process: ['process', 'processes'],
  roles: {
    declaredMember: {
      noun: 'member',
      label: 'application member',
      impact: 'It will be removed from its application’s member list.',
    },
    declaredCandidate: {
      noun: 'candidate',
      label: 'election candidate',
      impact: 'It will lose its place in the election.',
    },
  },
  leaders: { leader: 'leader' },
};

const znodes: Record<'root' | 'leader' | 'election' | 'members' | 'queue', MeaningMessages> = {
  root: {
    is: 'the root of this application, as declared in vivarium.yaml.',
    ifDeleted: 'The application loses everything that it stores in ZooKeeper.',
  },
  leader: {
    is: 'the znode held by the application’s leader.',
    ifDeleted: 'Another process may become leader while the current leader is still active.',
  },
  election: {
    is: 'part of the application’s leader election, in which the lowest sequence number wins.',
    ifDeleted:
      'Candidates lose their place, and another one may become leader while the current leader is still active.',
  },
  members: {
    is: 'part of the application’s list of running members.',
    ifDeleted: 'Members appear to have left even though they are still running.',
  },
  queue: { is: 'part of a work queue.', ifDeleted: 'The queued work is lost.' },
};

export const en = {
  nouns,
  znodes,
  onlyQueues: (n: number) => `It has ${plural(n, 'declared queue')} but no declared leader or members.`,
  gone: (name: string, paths: readonly string[], isOnlyLeader: boolean): Advice => ({
    ...(isOnlyLeader ? { text: 'there is no leader' } : {}),
    evidence: `No session holds a znode at ${paths.join(' or ')}.`,
    consequence: `${name} is down or cannot reach ZooKeeper.`,
    fix: `Check that ${name} is running. If it is, check its log and its paths in vivarium.yaml.`,
  }),
  noLeader: (name: string): Advice => ({
    consequence: 'Tasks that require a leader are not being performed.',
    fix: `Check that at least one ${name} process that can become leader is running, and check its log.`,
  }),
  backlog: (name: string, path: string): Advice => ({
    consequence: 'Work is being delayed, and the entries use memory on every ZooKeeper server.',
    fix: `Check that the ${name} processes that consume ${path} are healthy and that there are enough of them. If this queue length is normal, raise its limit in vivarium.yaml.`,
  }),
  tooFew: (name: string, path: string, n: number, atLeast: number): FindingText => ({
    text: `${plural(n, 'member')} ${n === 1 ? 'is' : 'are'} running, but the minimum is ${count(atLeast)}`,
    evidence: `${path} has ${plural(n, 'ephemeral child', 'ephemeral children')}.`,
    source: `children of ${path}`,
    consequence: `${name} has fewer members than the minimum set in vivarium.yaml.`,
    fix: `Check why ${name} is missing ${plural(atLeast - n, 'member')}. If it was scaled down, lower atLeast in vivarium.yaml.`,
  }),
  notEphemeral: (path: string) =>
    `${path} is not ephemeral, so it does not show whether the leader is running.`,
};
