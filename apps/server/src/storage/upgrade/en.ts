import { count, plural } from '@vivarium/base';

type AlertTexts = Readonly<Record<string, (alert: { about: string; value: number }) => string>>;

/** The texts of the alerts that releases stored without one, by rule. */
export const en: AlertTexts = {
  'no-leader': () => 'No leader is reachable',
  'two-leaders': ({ value }) => `${value} members claim to be leader`,
  'member-silent': ({ about }) => `${about} is not responding`,
  'leader-changes': ({ value }) => `${value} elections in 10 min`,
  outstanding: ({ about, value }) => `${about} has ${count(value)} outstanding requests`,
  fsync: ({ about, value }) => `${about} is taking ${count(value)} ms to write its transaction log to disk`,
  'open-files': ({ about, value }) => `${about} is using ${value}% of its file descriptors`,
  lag: ({ about, value }) => `${about} is ${count(value)} transactions behind the leader`,
  znodes: ({ value }) => `The znode count grew by ${count(value)}% in a day`,
  certificate: ({ about, value }) =>
    value < 0
      ? `The certificate for ${about} has expired`
      : `The certificate for ${about} expires in ${plural(value, 'day')}`,
  audit: () => 'The audit log cannot be written, so Vivarium is rejecting all writes',
  overloaded: () => 'Vivarium is overloaded, so checks of all ensembles are delayed. Give it more CPU time',
  'no-approval': ({ about }) => `Written without a second person’s approval: ${about}`,
};
