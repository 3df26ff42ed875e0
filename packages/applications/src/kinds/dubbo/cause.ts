import type { Unit } from '../../model/model.ts';
import { textOf } from '../../model/reading.ts';

/** Says why the consumers of a unit have no provider, from the cells that `unitsOf` gave it. */
export function causeOf({ name, part = '', copies, cells = {} }: Unit) {
  const text = (key: string) => textOf(cells[key]) ?? '';
  const changed = (key: string, offered: string) =>
    text(key) === text(offered) ? [] : [`${key}=${JSON.stringify(text(offered))}`];
  return {
    service: `${name} ${part}`.trim(),
    wanted: part,
    askedBy: text('askedBy'),
    unmapped: text('unmapped'),
    disabled: copies.find(({ state }) => state === 'disabled')?.process,
    /** The other versions and groups that have a provider; null if there are none. */
    offered: cells.offeredVersion == null ? null : text('offered'),
    /** The attributes of a reference that would match one of them. */
    setting: [...changed('version', 'offeredVersion'), ...changed('group', 'offeredGroup')].join(' '),
  };
}
