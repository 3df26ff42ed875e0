import type { Catalogue } from '../i18n/message.ts';
import { formatInteger, plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  title: 'Alerts',
  rules: 'Alert rules',
  'time.s': ({ n }) => `${n} s`,
  'time.min': ({ n }) => `${n} min`,
  'time.h': ({ n }) => `${n} h`,
  well: 'no problems',
  found: 'found, no alert',
  pending: 'pending',
  unchecked: 'not checked',
  unused: 'does not apply',
  since: ({ time }) => `since ${time}`,

  language: 'en',
  'rule.fails': ({ title }) => `${title}: alert as soon as this check fails`,
  'rule.failsFor': ({ title, time }) => `${title}: alert after this check has failed for ${time}`,
  'rule.no-leader': ({ time }) => `No leader has been reachable for ${time}`,
  'rule.two-leaders': ({ time }) => `Two members have claimed to be leader for ${time}`,
  'rule.member-silent': ({ time }) => `A member has been unreachable for ${time}`,
  'rule.leader-changes': ({ limit }) => `More than ${limit} elections in 10 min`,
  'rule.outstanding': ({ time, limit }) => `More than ${limit} outstanding requests for ${time}`,
  'rule.fsync': ({ time, limit }) => `Average fsync time has been above ${limit} ms for ${time}`,
  'rule.open-files': ({ time, limit }) => `More than ${limit}% of file descriptors in use for ${time}`,
  'rule.lag': ({ time, limit }) =>
    `A member has been more than ${formatInteger(limit)} transactions behind for ${time}`,
  'rule.znodes': ({ limit }) => `The znode count grows by more than ${limit}% in a day`,
  'rule.certificate': ({ limit }) => `A certificate expires in less than ${limit} days`,
  'rule.audit': 'The audit log cannot be written',
  'rule.no-approval': 'An admin writes to a subtree without the required second-person approval',

  'alert.no-leader': 'No leader is reachable',
  'alert.two-leaders': ({ value }) => `${value} members claim to be leader`,
  'alert.member-silent': ({ about }) => `${about} is not responding`,
  'alert.leader-changes': ({ value }) => `${value} elections in 10 min`,
  'alert.outstanding': ({ about, value }) => `${about} has ${formatInteger(value)} outstanding requests`,
  'alert.fsync': ({ about, value }) =>
    `${about} is taking ${formatInteger(value)} ms to write its transaction log to disk`,
  'alert.open-files': ({ about, value }) => `${about} is using ${value}% of its file descriptors`,
  'alert.lag': ({ about, value }) => `${about} is ${formatInteger(value)} transactions behind the leader`,
  'alert.znodes': ({ value }) => `The znode count grew by ${formatInteger(value)}% in a day`,
  'alert.certificate': ({ about, value }) =>
    Number(value) < 0
      ? `The certificate for ${about} has expired`
      : `The certificate for ${about} expires in ${plural(value, 'day', 'days')}`,
  'alert.audit': 'The audit log cannot be written, so Vivarium is rejecting all writes',
  'alert.no-approval': ({ about }) => `Written without a second person’s approval: ${about}`,

  destinations: 'Alert destinations',
  noDestinations:
    'No alert destinations are configured. To send alerts to a chat service, Alertmanager, or a webhook, save a file like this:',
  'noDestinations.restart':
    'For vivarium serve, add these lines to vivarium.yaml and restart Vivarium. Otherwise, restart it with this option:',
  'kind.webhook': 'Webhook',
  'kind.slack': 'Slack',
  'kind.alertmanager': 'Alertmanager',
  'kind.dingtalk': 'DingTalk',
  'kind.feishu': 'Feishu',
  'kind.lark': 'Lark',
  'kind.wecom': 'WeCom',
  test: 'Send a test',
  testing: 'Sending…',
  testSent: 'Test message delivered',
  'cause.rejected': ({ status }) => `HTTP ${status}`,
  'cause.redirected': ({ status }) => `HTTP ${status}: redirects are not followed`,
  'cause.destinationRemoved': 'the destination was removed',
  'cause.badAddress': ({ place }) => `the destination’s URL is unreadable or invalid; check ${place}`,
  'cause.refused': ({ answer }) => `rejected with ${answer}`,
  'cause.busy': ({ answer }) => `the service is busy (${answer})`,
  'cause.strangeAnswer': 'the response does not look like it came from a chat bot; check the URL',
  'cause.throttled': ({ seconds }) => `the bot is rate limited; the next message can be sent in ${seconds} s`,
  'cause.stopped': 'Vivarium was stopped',
  'cause.timedOut': ({ seconds }) => `no response within ${seconds} s`,
  'cause.noConnection': 'could not connect',
  'cause.queueFull': 'too many messages are queued',
  fault: ({ cause }) => `last attempt failed: ${cause}`,

  messages: 'Recent alert messages',
  noMessages: 'No alert messages yet.',
  over: ({ text }) => `Resolved: ${text}`,
  unconfirmed: ({ text }) => `Closed (could not be verified): ${text}`,
  'delivery.sent': ({ kind }) => `${kind}: sent`,
  'delivery.waiting': ({ kind }) => `${kind}: sending`,
  'delivery.retrying': ({ kind, cause }) => `${kind}: ${cause}, retrying`,
  'delivery.failed': ({ kind, cause }) => `${kind}: not sent, ${cause}`,
  'column.time': 'Time',
  'column.alert': 'Alert',
  'column.delivery': 'Delivery',
  'column.kind': 'Type',
  'column.host': 'Host',
  'column.rule': 'Rule',
  'column.state': 'State',
  firing: 'firing',
} satisfies Catalogue;

export const useAlertTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
