import { Field, list, mapping, type ValueOf } from './field.ts';
import { choice, chosen, count, duration, flag, secret, text, texts } from './field-types.ts';
import type { SecretSource } from './read-secret.ts';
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
}
export type DestinationKind = keyof typeof addresses;
/** An alert rule. If `forMs` or `limit` is null, the rule's default value applies. */
export type DeclaredRule = ValueOf<typeof rule>;

/** Declares a URL that is written in the file or, if it is secret, in a file or variable of its own. */
function address(description: string): Field<SecretSource | { readonly text: string } | null> {
  const hidden = secret('The same, if it is secret.');
  return new Field({ description, anyOf: [{ type: 'string' }, hidden.schema] }, (at) => {
    if (at.kind !== 'scalar') return hidden.read(at);
    const url = at.text() as string;
    if (!isWebAddress(url))
      throw at.wrong(`"${withoutToken(url)}" is not an address that begins with http:// or https://`);
    return { text: url };
  });
}

const addresses = {
  webhook: address('Address that gets JSON.'),
  // Always a secret, because anyone who knows the URL can post to the channel.
  slack: secret('Address of a Slack webhook.'),
  alertmanager: address('Address of Alertmanager.'),
  dingtalk: secret('Webhook address of a DingTalk custom bot.'),
  feishu: secret('Webhook address of a Feishu custom bot.'),
  lark: secret('Webhook address of a Lark custom bot.'),
  wecom: secret('Webhook address of a WeCom group bot.'),
};
const SIGNING: readonly DestinationKind[] = ['dingtalk', 'feishu', 'lark'];
const CHINESE: readonly DestinationKind[] = ['dingtalk', 'feishu', 'wecom'];

const destination = mapping('One address, and its options.', {
  ...addresses,
  secret: secret(`Signing secret of the bot, for ${SIGNING.join(', ')}.`),
  language: choice(`Language of the messages. Default: zh for ${CHINESE.join(', ')}, otherwise en.`, [
    'en',
    'zh',
  ]),
}).map(({ secret: key, language: written, ...urls }, at): DeclaredDestination => {
  const kinds = Object.keys(addresses) as DestinationKind[];
  const [kind, second] = kinds.filter((each) => urls[each] !== null);
  if (kind === undefined || second !== undefined)
    throw at.wrong(`write one of ${kinds.join(', ')}, with its address`);
  if (key !== null && !SIGNING.includes(kind))
    throw at.key('secret').wrong(`${kind} has no signing: remove it`);
  const language = written ?? (CHINESE.includes(kind) ? 'zh' : null);
  return {
    kind,
    url: urls[kind]!,
    place: at.key(kind).path,
    ...(key === null ? {} : { secret: key }),
    ...(language === null ? {} : { language }),
  };
});

const ruleNames = (at: YamlValue): string[] => [...at.file.rules.keys()];

const rule = mapping('A rule.', {
  when: text('Name of a health rule, or of its alert.')
    .map((name, at) => chosen(name, ruleNames(at), at))
    .required(({ at }) => `one of ${ruleNames(at).join(', ')}`),
  for: duration('How long the problem must last before it is reported. Default: that of the rule.').as(
    'forMs',
  ),
  limit: count('Threshold, for a rule that has one. Default: that of the rule.'),
  advice: flag('Whether its findings of the level advice send alerts too.'),
  /** Empty for all ensembles. */
  on: texts('The ensembles to which the rule applies. Default: all.', 'Name or tag:.').map(
    (names): readonly string[] => (names.includes('*') ? [] : names),
  ),
})
  .check(({ when, limit }, at) =>
    limit === null || at.file.rules.get(when)
      ? null
      : at.key('limit').wrong(`${when} has no threshold: remove it`),
  )
  .map(({ advice, ...rest }): typeof rest & { readonly advice?: boolean } =>
    advice === null ? rest : { ...rest, advice },
  );
const rules = list('Rules.', rule);

export const alerts = mapping('Messages about problems.', {
  to: list('Where alerts are sent. Each entry has one address.', destination),
  /** Null means that the default rules apply. */
  rules: new Field(
    {
      description: 'The rules that send alerts.',
      default: 'default',
      anyOf: [{ const: 'default' }, rules.schema],
    },
    rulesAt,
  ),
});

function rulesAt(at: YamlValue): readonly DeclaredRule[] | null {
  if (at.kind !== 'scalar') return rules.optional().read(at);
  if (at.text() === 'default') return null;
  throw at.wrong(`write default, or a list as [{ when: ${ruleNames(at)[0]}, for: 10s }]`);
}
