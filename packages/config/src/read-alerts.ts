import { dirname } from 'node:path';
import { isScalar, type Node } from 'yaml';
import type {
  DeclaredAlerts,
  DeclaredDestination,
  DeclaredRule,
  DestinationKind,
} from './declared-alerts.ts';
import { SKIPPED_SECTIONS } from './team-sections.ts';
import { isWebAddress } from './web-address.ts';
import { YamlFields, YamlFile } from './yaml-fields.ts';

/** Maps the name of each supported alert rule to whether the rule takes a `limit`. */
export type KnownRules = ReadonlyMap<string, boolean>;

const KINDS: readonly DestinationKind[] = ['webhook', 'slack', 'alertmanager'];

/**
 * Reads the section `alerts:` of YAML text.
 * @param known maps each supported rule to whether it takes a `limit`
 * @throws ConfigError with line, column and how to fix it
 */
export function readAlerts(path: string, text: string, known: KnownRules): DeclaredAlerts {
  const file = new YamlFile(path, text);
  const whole = new YamlFields(file, file.root, '');
  const alerts = whole.fields('alerts');
  for (const part of SKIPPED_SECTIONS) whole.node(part);
  whole.end();
  if (alerts === null) throw file.wrong(file.root, '', 'there is no section "alerts:"');
  return alertsIn(file, alerts, dirname(path), known);
}

/**
 * Reads the content of `alerts:`. Relative paths are resolved against `folder`. `names` lists the ensembles and tags
 * that a rule may refer to; null allows any.
 *
 * @throws ConfigError
 */
export function alertsIn(
  file: YamlFile,
  alerts: YamlFields,
  folder: string,
  known: KnownRules,
  names: readonly string[] | null = null,
): DeclaredAlerts {
  const to = alerts.list('to', (node, place) => destinationIn(file, node, place, folder));
  const rules = rulesIn(file, alerts, known, names);
  alerts.end();
  return { to, rules };
}

function destinationIn(file: YamlFile, node: Node, place: string, folder: string): DeclaredDestination {
  const entry = new YamlFields(file, node, place);
  const found = KINDS.flatMap((kind) => {
    const value = entry.node(kind);
    if (value === null) return [];
    // A Slack webhook URL must be given as a secret, because anyone who knows it can post to the channel.
    const isText = isScalar(value) && kind !== 'slack';
    const text = isText ? (entry.text(kind) as string) : null;
    if (text !== null && !isWebAddress(text))
      throw entry.wrong(kind, `"${text}" is not an address that begins with http:// or https://`);
    const url = text === null ? entry.secret(kind, folder) : { text };
    return url === null ? [] : [{ kind, url, place: `${place}.${kind}` }];
  });
  entry.end();
  const [first] = found;
  if (first === undefined || found.length > 1)
    throw file.wrong(node, place, `write one of ${KINDS.join(', ')}, with its address`);
  return first;
}

/** Reads `alerts.rules`. Returns null, meaning the default rules, if the key is missing or is `default`. */
function rulesIn(
  file: YamlFile,
  alerts: YamlFields,
  known: KnownRules,
  ensembles: readonly string[] | null,
): DeclaredRule[] | null {
  const names = [...known.keys()];
  const node = alerts.node('rules');
  if (node === null) return null;
  if (isScalar(node)) {
    if (node.value === 'default') return null;
    throw alerts.wrong('rules', `write default, or a list as [{ when: ${names[0]}, for: 10s }]`);
  }
  return alerts.list('rules', (each, place) => {
    const entry = new YamlFields(file, each, place);
    entry.required('when', `one of ${names.join(', ')}`);
    const rule: DeclaredRule = {
      when: entry.choice('when', names) as string,
      forMs: entry.duration('for'),
      limit: entry.count('limit'),
      on: entry.texts('on').filter((name) => name !== '*'),
    };
    entry.end();
    if (rule.limit !== null && known.get(rule.when) === false)
      throw entry.wrong('limit', `${rule.when} has no threshold: remove it`);
    const stranger = rule.on.find((name) => ensembles?.includes(name) === false);
    if (stranger !== undefined)
      throw entry.wrong('on', `no ensemble matches ${stranger}: there are ${ensembles?.join(', ')}, or '*'`);
    return rule;
  });
}
