import { count, plural } from '@vivarium/base';
import type { FindingLevel } from '@vivarium/contract';

export interface FailoverFacts {
  readonly from: string | null;
  readonly to: string;
  readonly downtime: string | null;
  readonly isPlanned: boolean;
}

export const en = {
  failover: ({ from, to, downtime, isPlanned }: FailoverFacts) =>
    `${isPlanned ? 'Planned failover' : 'Failover'} completed: ${from === null ? `${to} was elected leader` : `${to} replaced ${from} as leader`}. ${downtime === null ? 'Write downtime was not measured' : `Write downtime was ${downtime}`}`,
  downtime: {
    exact: (s: number) => `${s} s`,
    about: (s: number) => `about ${s} s`,
    atLeast: (s: number) => `at least ${s} s`,
    atMost: (s: number) => `at most ${s} s`,
  },
  approval: (job: { kind: string; who: string; paths: string; nodes: number; until: string }) =>
    `Approval needed by ${job.until}: ${job.kind} job by ${job.who}, which changes ${plural(job.nodes, 'znode')} in ${job.paths}`,
  noApproval: (about: string) => `Written without a second person’s approval: ${about}`,
  levels: { now: 'Critical', soon: 'Warning', advice: 'Advice' } as Record<FindingLevel, string>,
  resolved: 'Resolved',
  unconfirmed: 'Closed without verification',
  labelled: (label: string, text: string) => `${label}: ${text}`,
  since: (time: string) => `since ${time}`,
  after: (minutes: number) => `after ${count(minutes)} min`,
  where: (ensemble: string, when: string) => `${ensemble}, ${when}`,
  moreSymptoms: (n: number) => `and ${count(n)} more`,
  newUnits: 'Newly affected',
  others: (n: number, rule: string) => `${plural(n, 'more finding')} from the ${rule} check`,
  dropped: (n: number) => `Too many messages were queued, so messages for ${plural(n, 'alert')} were dropped`,
  overloaded: 'Vivarium is overloaded, so checks of all ensembles are delayed. Give it more CPU time',
  longFix: 'The fix is too long for this message. See the Health page.',
  open: 'Open Vivarium',
  test: (ensemble: string) => `Test message from Vivarium for ${ensemble}`,
};
