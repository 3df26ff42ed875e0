import { joinPath } from '@vivarium/jute';
import type { ModelTree, PartReader } from '../../model/model-tree.ts';
import { namesBelow, objectOf, textIn, textOf } from '../../model/reading.ts';

const SUFFIX = '.configurators';
const EVERY_ADDRESS = '0.0.0.0';

const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

function addressesIn(value: unknown): string[] {
  const addresses = listOf(value).map(String);
  return addresses.length === 0 ? [EVERY_ADDRESS] : addresses;
}

/** Returns the providers that an item disables for every consumer (ConfigParser.java). */
function disabledBy(value: unknown, isRuleEnabled: boolean): string[] {
  const item = objectOf(value);
  // Dubbo Admin writes `enabled: false` into the general items of active rules, where Dubbo ignores it.
  const isEnabled = (item.type ?? 'general') === 'general' ? isRuleEnabled : item.enabled !== false;
  const isConditional =
    item.match != null || listOf(item.applications).length + listOf(item.services).length > 0;
  if (isConditional || !isEnabled || String(objectOf(item.parameters).disabled) !== 'true') return [];
  const addresses = addressesIn(item.addresses);
  if (item.side === 'provider') return addresses;
  return addresses.includes(EVERY_ADDRESS) ? addressesIn(item.providerAddresses) : [];
}

const RULE: PartReader<string[]> = {
  async read(path, tree) {
    const text = textIn(await tree.node(path)) ?? '';
    // Every command loads this module, but few need the parser.
    const { parse } = await import('yaml');
    try {
      const rule = objectOf(parse(text, { logLevel: 'error' }));
      // On the side of consumers, the rule of an application affects only that application.
      const items = listOf(rule.configs).filter(
        (item) => rule.scope !== 'application' || textOf(objectOf(item).side) === 'provider',
      );
      return items.flatMap((item) => disabledBy(item, rule.enabled !== false));
    } catch {
      return [];
    }
  },
};

/**
 * Returns the addresses that the rules of Dubbo Admin disable, by the rule's subject: an application, or
 * `INTERFACE:VERSION:GROUP`.
 */
export async function disabledAddresses(tree: ModelTree, root: string): Promise<Map<string, string[]>> {
  const folder = joinPath(root, 'config/dubbo');
  const names = ((await namesBelow(tree, folder)) ?? []).filter((name) => name.endsWith(SUFFIX));
  const rules = await tree.parts(
    RULE,
    names.map((name) => joinPath(folder, name)),
  );
  const all = names.map((name, at): [string, string[]] => [name.slice(0, -SUFFIX.length), rules[at] ?? []]);
  return new Map(all.filter(([, addresses]) => addresses.length > 0));
}
