import { describeWrongKey } from './chat-hosts.ts';
import { ConfigError } from './config-error.ts';
import { Field, list, mapping, type ValueOf } from './field.ts';
import { choice, chosen, count, duration, flag, secret, text, texts } from './field-types.ts';
import { readSecret, type SecretSource } from './read-secret.ts';
import { withoutToken } from './redact.ts';
import { isWebAddress } from './web-address.ts';
import type { YamlValue } from './yaml-value.ts';

export type DeclaredAlerts = ValueOf<typeof alerts>;
/** A destination for notifications. */
export interface DeclaredDestination {
  readonly kind: DestinationKind;
  readonly url: SecretSource | { readonly text: string };
  /** Its YAML path, for error messages. */
  readonly place: string;
  /** The key with which a chat's bot checks signatures. */
  readonly secret?: SecretSource;
  /** Absent for English. */
  readonly language?: 'en' | 'zh';
  /** The events that it receives in addition to alerts. */
  readonly events?: readonly AlertEventKind[];
}
export type AlertEventKind = (typeof ALERT_EVENTS)[number];
export const ALERT_EVENTS = ['failover', 'approval'] as const;
export type DestinationKind = keyof typeof addresses;
/** An alert rule. If `forMs` or `limit` is null, the rule's default value applies. */
export type DeclaredRule = ValueOf<typeof rule>;

/** Declares a URL that is written in the file or, if it is secret, in a file or variable of its own. */
function address(description: string): Field<SecretSource | { readonly text: string } | null> {
  const hidden = secret('Like webhook, for a secret URL.');
  return new Field({ description, anyOf: [{ type: 'string' }, hidden.schema] }, (at) => {
    if (at.kind !== 'scalar') return hidden.read(at);
    const url = at.text() as string;
    if (!isWebAddress(url))
      throw at.wrong(`"${withoutToken(url)}" must be a URL that starts with http:// or https://`);
    return { text: url };
  });
}

const addresses = {
  webhook: address('URL that receives JSON. Chat services have their own keys.'),
  // Always a secret, because anyone who knows the URL can post to the channel.
  slack: secret('Slack webhook URL.'),
  alertmanager: address('Alertmanager URL.'),
  dingtalk: secret('DingTalk custom bot webhook URL.'),
  feishu: secret('Feishu custom bot webhook URL.'),
  lark: secret('Lark custom bot webhook URL.'),
  wecom: secret('WeCom group bot webhook URL.'),
};
const SIGNING: readonly DestinationKind[] = ['dingtalk', 'feishu', 'lark'];
const CHINESE: readonly DestinationKind[] = ['dingtalk', 'feishu', 'wecom'];

const destination = mapping('A destination and its options.', {
  ...addresses,
  secret: secret(`The bot's signing secret, for ${SIGNING.join(', ')}.`),
  language: choice(`Message language. Default: zh for ${CHINESE.join(', ')}, otherwise en.`, ['en', 'zh']),
  events: texts(
    'Events to send in addition to alerts. Default: none.',
    'failover (a completed failover) or approval (a job that is waiting for approval).',
  ).map((names, at) => names.map((name) => chosen(name, ALERT_EVENTS, at))),
}).map(({ secret: key, language: written, events, ...urls }, at): DeclaredDestination => {
  const kinds = Object.keys(addresses) as DestinationKind[];
  const [kind, second] = kinds.filter((each) => urls[each] !== null);
  if (kind === undefined || second !== undefined)
    throw at.wrong(`specify one of ${kinds.join(', ')}, with its URL`);
  if (key !== null && !SIGNING.includes(kind))
    throw at.key('secret').wrong(`${kind} does not support signing: remove this key`);
  const mistake = describeWrongKey(kind, readableUrl(urls[kind]!));
  if (mistake !== null) throw at.key(kind).wrong(mistake);
  const language = written ?? (CHINESE.includes(kind) ? 'zh' : null);
  return {
    kind,
    url: urls[kind]!,
    place: at.key(kind).path,
    ...(key === null ? {} : { secret: key }),
    ...(language === null ? {} : { language }),
    ...(events.length === 0 ? {} : { events }),
  };
});

/** Returns an empty text for an unreadable secret, which `loadAlerts` and the team's warnings report. */
function readableUrl(url: DeclaredDestination['url']): string {
  try {
    return 'text' in url ? url.text : readSecret(url, '', process.env).trim();
  } catch (error) {
    if (error instanceof ConfigError) return '';
    throw error;
  }
}

const ruleNames = (at: YamlValue): string[] => [...at.file.rules.keys()];

const rule = mapping('Changes to the defaults of a rule.', {
  when: text('Name of a health rule or its alert.')
    .map((name, at) => chosen(name, ruleNames(at), at))
    .required(({ at }) => `one of ${ruleNames(at).join(', ')}`),
  enabled: flag('Whether the rule sends alerts. Its findings are reported either way. Default: true.'),
  for: duration('How long the problem must last before it is reported. Default: depends on the rule.').as(
    'forMs',
  ),
  limit: count('Threshold, if the rule has one. Default: depends on the rule.'),
  advice: flag('Also sends alerts for advice-level findings.'),
  /** Empty for all ensembles. */
  on: texts('Ensembles that these changes apply to. Default: all.', 'Name or tag:.').map(
    (names): readonly string[] => (names.includes('*') ? [] : names),
  ),
})
  .check(({ when, limit }, at) =>
    limit === null || at.file.rules.get(when)
      ? null
      : at.key('limit').wrong(`${when} has no threshold: remove this key`),
  )
  .check(({ enabled }, at) =>
    enabled === false && at.key('on').isEmpty
      ? at.key('on').wrong("has no value: name the ensembles, or use '*' to turn the rule off for all")
      : null,
  )
  .map(
    ({
      advice,
      enabled,
      ...rest
    }): typeof rest & { readonly advice?: boolean; readonly enabled?: boolean } => ({
      ...rest,
      ...(advice !== null && { advice }),
      ...(enabled !== null && { enabled }),
    }),
  );
const rules = list('Rules.', rule);

export const alerts = mapping('Alerts about problems.', {
  to: list('Alert destinations, each with one URL.', destination),
  /** Null means that no rule is changed. */
  rules: new Field(
    {
      description: 'Changes to the alert rules. Rules that are not listed keep their defaults.',
      default: 'default',
      anyOf: [{ const: 'default' }, rules.schema],
    },
    rulesAt,
  ),
});

function rulesAt(at: YamlValue): readonly DeclaredRule[] | null {
  if (at.kind !== 'scalar') return rules.optional().read(at);
  if (at.text() === 'default') return null;
  throw at.wrong(`must be default, or a list such as [{ when: ${ruleNames(at)[0]}, for: 10s }]`);
}
