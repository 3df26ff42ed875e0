import type { AlertView } from '@vivarium/contract';

/** Messages whose wording is fixed, because receivers may match it. Other alerts use the text of their finding. */
const OWN_TEXTS: Readonly<Record<string, (alert: AlertView) => string>> = {
  'no-leader': () => 'No leader can be reached',
  'two-leaders': ({ value }) => `${value} members claim to be the leader`,
  'member-silent': ({ about }) => `${about} does not answer`,
  'leader-changes': ({ value }) => `${value} leader changes in 10 minutes`,
  outstanding: ({ about, value }) => `${about} has ${value} outstanding requests`,
  fsync: ({ about, value }) => `${about} needs ${value} ms to write its log to disk`,
  'open-files': ({ about, value }) => `${about} uses ${value} % of its file descriptors`,
  lag: ({ about, value }) => `${about} is ${value} transactions behind the leader`,
  znodes: ({ value }) => `The number of znodes grew by ${value} % in a day`,
  certificate: ({ about, value }) =>
    (value ?? 0) < 0
      ? `The certificate of ${about} has expired`
      : `The certificate of ${about} expires in ${value} ${value === 1 ? 'day' : 'days'}`,
  audit: () => 'The audit log cannot be written, so Vivarium refuses all writes',
  'no-approval': ({ about }) => `Written without a second person: ${about}`,
};

export function hasOwnText(rule: string): boolean {
  return Object.hasOwn(OWN_TEXTS, rule);
}

/** Returns an English description of an alert's problem, without a full stop. */
export function alertText(alert: AlertView): string {
  return alert.text?.en ?? OWN_TEXTS[alert.rule]?.(alert) ?? alert.rule;
}
