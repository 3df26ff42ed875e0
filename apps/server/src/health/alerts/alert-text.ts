import type { AlertView } from '@vivarium/contract';

/** Returns an English description of an alert's problem, without a full stop. */
export function alertText({ rule, about, value }: AlertView): string {
  switch (rule) {
    case 'no-leader':
      return 'No leader can be reached';
    case 'two-leaders':
      return `${value} members claim to be the leader`;
    case 'member-silent':
      return `${about} does not answer`;
    case 'leader-changes':
      return `${value} leader changes in 10 minutes`;
    case 'outstanding':
      return `${about} has ${value} outstanding requests`;
    case 'fsync':
      return `${about} needs ${value} ms to write its log to disk`;
    case 'open-files':
      return `${about} uses ${value} % of its file descriptors`;
    case 'lag':
      return `${about} is ${value} transactions behind the leader, and the lag grows`;
    case 'znodes':
      return `The number of znodes grew by ${value} % in a day`;
    case 'certificate':
      return (value ?? 0) < 0
        ? `The certificate of ${about} has expired`
        : `The certificate of ${about} expires in ${value} ${value === 1 ? 'day' : 'days'}`;
    case 'audit':
      return 'The audit log cannot be written, so Vivarium refuses all writes';
    case 'no-approval':
      return `Written without a second person: ${about}`;
  }
}
