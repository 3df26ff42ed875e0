import type { Catalogue } from '../i18n/message.ts';
import { formatInteger, plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  title: 'Alerts',
  rules: 'Alert rules',
  'time.s': ({ n }) => `${n} s`,
  'time.min': ({ n }) => `${n} min`,
  'time.h': ({ n }) => `${n} h`,
  well: 'no problem',
  found: 'found, no alert',
  pending: 'pending',
  unchecked: 'not checked',
  unused: 'does not apply',
  since: ({ time }) => `since ${time}`,

  language: 'en',
  'rule.fails': ({ title }) => `${title}: alert as soon as this check fails`,
  'rule.failsFor': ({ title, time }) => `${title}: alert after this check has failed for ${time}`,
  'rule.no-leader': ({ time }) => `No leader has been reachable for ${time}`,
  'rule.two-leaders': ({ time }) => `Two members claim to be leader for ${time}`,
  'rule.member-silent': ({ time }) => `A member has been unreachable for ${time}`,
  'rule.leader-changes': ({ limit }) => `More than ${limit} elections in 10 min`,
  'rule.outstanding': ({ time, limit }) => `More than ${limit} outstanding requests for ${time}`,
  'rule.fsync': ({ time, limit }) => `Average fsync time stays above ${limit} ms for ${time}`,
  'rule.open-files': ({ time, limit }) => `More than ${limit} % of the file descriptors in use for ${time}`,
  'rule.lag': ({ time, limit }) =>
    `A member is more than ${formatInteger(limit)} transactions behind for ${time}`,
  'rule.znodes': ({ limit }) => `The number of znodes grows by more than ${limit} % in a day`,
  'rule.certificate': ({ limit }) => `A certificate expires in less than ${limit} days`,
  'rule.audit': 'The audit log cannot be written',
  'rule.no-approval': 'An admin writes to a subtree without the required approval of a second person',

  'alert.no-leader': 'No leader can be reached',
  'alert.two-leaders': ({ value }) => `${value} members claim to be leader`,
  'alert.member-silent': ({ about }) => `${about} does not answer`,
  'alert.leader-changes': ({ value }) => `${value} elections in 10 min`,
  'alert.outstanding': ({ about, value }) => `${about} has ${formatInteger(value)} outstanding requests`,
  'alert.fsync': ({ about, value }) =>
    `${about} takes ${formatInteger(value)} ms to write its transaction log to disk`,
  'alert.open-files': ({ about, value }) => `${about} uses ${value} % of its file descriptors`,
  'alert.lag': ({ about, value }) => `${about} is ${formatInteger(value)} transactions behind the leader`,
  'alert.znodes': ({ value }) => `The number of znodes grew by ${formatInteger(value)} % in a day`,
  'alert.certificate': ({ about, value }) =>
    Number(value) < 0
      ? `The certificate of ${about} has expired`
      : `The certificate of ${about} expires in ${plural(value, 'day', 'days')}`,
  'alert.audit': 'The audit log cannot be written, so Vivarium refuses all writes',
  'alert.no-approval': ({ about }) => `Written without a second person’s approval: ${about}`,

  destinations: 'Alert messages go to',
  noDestinations:
    'Alerts are not sent anywhere. To send them to a chat, Alertmanager or a webhook, save a file like this one:',
  'noDestinations.restart':
    'For vivarium serve, put these lines in vivarium.yaml and restart it. Otherwise, restart with this option:',
  'kind.webhook': 'Webhook',
  'kind.slack': 'Slack',
  'kind.alertmanager': 'Alertmanager',
  'kind.dingtalk': 'DingTalk',
  'kind.feishu': 'Feishu',
  'kind.lark': 'Lark',
  'kind.wecom': 'WeCom',
  test: 'Send a test',
  testing: 'Sending…',
  testSent: 'The test message arrived',
  'cause.rejected': ({ status }) => `HTTP ${status}`,
  'cause.redirected': ({ status }) => `HTTP ${status}: redirects are not followed`,
  'cause.destinationRemoved': 'the destination was removed',
  'cause.badAddress': ({ place }) => `the destination’s URL is unreadable or invalid; check ${place}`,
  'cause.refused': ({ answer }) => `refused with ${answer}`,
  'cause.busy': ({ answer }) => `the service is busy (${answer})`,
  'cause.strangeAnswer': 'the answer is not that of a chat bot; check the address',
  'cause.throttled': ({ seconds }) => `the bot’s rate limit allows the next message in ${seconds} s`,
  'cause.stopped': 'Vivarium was stopped',
  'cause.timedOut': ({ seconds }) => `no answer within ${seconds} s`,
  'cause.noConnection': 'could not connect',
  'cause.queueFull': 'too many messages are queued',
  fault: ({ cause }) => `last attempt failed: ${cause}`,

  messages: 'Recent alert messages',
  noMessages: 'No alert messages yet.',
  over: ({ text }) => `Resolved: ${text}`,
  unconfirmed: ({ text }) => `Closed, could not be checked: ${text}`,
  'delivery.sent': ({ kind }) => `${kind}: sent`,
  'delivery.waiting': ({ kind }) => `${kind}: sending`,
  'delivery.retrying': ({ kind, cause }) => `${kind}: ${cause}, trying again`,
  'delivery.failed': ({ kind, cause }) => `${kind}: not sent, ${cause}`,
  'column.time': 'Time',
  'column.alert': 'Alert',
  'column.delivery': 'Delivery',
  'column.kind': 'Kind',
  'column.host': 'Host',
  'column.rule': 'Rule',
  'column.state': 'State',
  firing: 'firing',
} satisfies Catalogue;

export const useAlertTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
