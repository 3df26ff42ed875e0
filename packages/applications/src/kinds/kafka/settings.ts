import { joinPath } from '@vivarium/jute';
import type { Unit } from '../../model/model.ts';
import type { ModelTree, PartReader } from '../../model/model-tree.ts';
import { jsonIn, objectOf, parsedJson, textOf } from '../../model/reading.ts';
import { workingCopies } from '../../model/unit-status.ts';

interface Settings {
  readonly minInSync: number | 'unset' | 'hidden';
  /** Replicas that stay outside the ISR by design, in Confluent Server. */
  readonly observers: number;
}

const SETTINGS: PartReader<Settings> = {
  async read(path, tree) {
    const node = await tree.node(path);
    const json = node === 'absent' ? {} : jsonIn(node);
    if (json === null) return { minInSync: 'hidden', observers: 0 };
    const config = objectOf(json.config);
    const placed = parsedJson(textOf(config['confluent.placement.constraints']))?.observers;
    const counts = Array.isArray(placed)
      ? placed.map((each) => Number(textOf(objectOf(each).count)) || 0)
      : [];
    const observers = counts.reduce((sum, count) => sum + count, 0);
    return { minInSync: Number(textOf(config['min.insync.replicas'])) || 'unset', observers };
  },
};

/** Returns a broker's settings without its passwords. Text that is not JSON stays unreadable. */
export function onlyMinInSync(settings: string): string {
  const json = parsedJson(settings);
  const minimum = Number(textOf(objectOf(json?.config)['min.insync.replicas']));
  return json === null ? '' : JSON.stringify({ config: { 'min.insync.replicas': String(minimum) } });
}

const isShrunk = ({ degradedMs, copies }: Unit): boolean =>
  degradedMs !== undefined && copies.some(({ state }) => state === 'leader');

/** Applies the settings that say what a shrunk ISR means. Those of the other topics are not read. */
export async function withSettings(root: string, units: readonly Unit[], tree: ModelTree) {
  const topics = [...new Set(units.filter(isShrunk).map(({ name }) => name))];
  if (topics.length === 0) return units;
  const paths = topics.map((topic) => joinPath(root, `config/topics/${topic}`));
  const [defaults, ...own] = await tree.parts(SETTINGS, [
    joinPath(root, 'config/brokers/<default>'),
    ...paths,
  ]);
  const byTopic = new Map(topics.map((topic, at) => [topic, own[at]]));
  return units.map((unit): Unit => {
    const settings = byTopic.get(unit.name);
    if (!settings || !isShrunk(unit)) return unit;
    const isDefault = settings.minInSync === 'unset';
    const minimum = { copies: minimumOf(isDefault ? defaults : settings), isDefault };
    if (workingCopies(unit) < (minimum.copies ?? 1)) return { ...unit, minimum, refusesWrites: true };
    return { ...unit, minimum, wanted: (unit.wanted ?? 0) - settings.observers };
  });
}

function minimumOf(settings: Settings | null | undefined): number | null {
  const minimum = settings?.minInSync ?? 'hidden';
  if (minimum === 'hidden') return null;
  return minimum === 'unset' ? 1 : minimum;
}
