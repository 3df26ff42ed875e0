import { count, type FindingText, plural } from '@vivarium/base';
import type { ApplicationMessages, MeaningMessages } from '../../application.ts';
import type { Advice } from '../../model/problem.ts';

const nouns: Pick<ApplicationMessages, 'process' | 'roles' | 'leaders'> = {
  process: ['process', 'processes'],
  roles: {
    declaredMember: {
      noun: 'member',
      label: 'application member',
      impact: 'It leaves its application’s members.',
    },
    declaredCandidate: {
      noun: 'candidate',
      label: 'election candidate',
      impact: 'It loses its place in the election.',
    },
  },
  leaders: { leader: 'leader' },
};

const znodes: Record<'root' | 'leader' | 'election' | 'members' | 'queue', MeaningMessages> = {
  root: {
    is: 'the root of this application, as declared in vivarium.yaml.',
    ifDeleted: 'The application loses everything that it keeps in ZooKeeper.',
  },
  leader: {
    is: 'the znode that its leader holds.',
    ifDeleted: 'Another process can take the lead while the present leader still acts.',
  },
  election: {
    is: 'part of its election, in which the lowest number leads.',
    ifDeleted:
      'Candidates lose their places, and another one can take the lead while the present leader still acts.',
  },
  members: {
    is: 'part of its list of running members.',
    ifDeleted: 'Members seem to have left, although they keep running.',
  },
  queue: { is: 'part of a queue of waiting work.', ifDeleted: 'The work that waits there is lost.' },
};

export const en = {
  nouns,
  znodes,
  onlyQueues: (n: number) =>
    `It has ${plural(n, 'declared queue')}, and neither a declared leader nor members.`,
  gone: (name: string, paths: readonly string[], isOnlyLeader: boolean): Advice => ({
    ...(isOnlyLeader ? { text: 'there is no leader' } : {}),
    evidence: `No session holds a znode at ${paths.join(' or ')}.`,
    consequence: `${name} is down, or cannot reach ZooKeeper.`,
    fix: `${name} should run. If it does, check its log and its paths in vivarium.yaml.`,
  }),
  noLeader: (name: string): Advice => ({
    consequence: 'The work of the leader is not done.',
    fix: `Check that a process of ${name} that can lead is running, and read its log.`,
  }),
  backlog: (name: string, path: string): Advice => ({
    consequence: 'Work is delayed, and the entries take memory on every ZooKeeper server.',
    fix: `Check the processes of ${name} that consume ${path}, and whether there are enough. If this length is normal, raise its limit in vivarium.yaml.`,
  }),
  tooFew: (name: string, path: string, n: number, atLeast: number): FindingText => ({
    text: `${plural(n, 'member')} ${n === 1 ? 'is' : 'are'} running, but it needs at least ${count(atLeast)}`,
    evidence: `${path} has ${plural(n, 'ephemeral child', 'ephemeral children')}.`,
    source: `children of ${path}`,
    consequence: `${name} has fewer members than vivarium.yaml says it needs.`,
    fix: `${name} should have ${plural(atLeast - n, 'more member')}. If it was scaled down, lower atLeast in vivarium.yaml.`,
  }),
  notEphemeral: (path: string) => `${path} is not ephemeral, so it does not show whether the leader runs.`,
};
