import { Samples, type TimedSample } from '@vivarium/base';
import type { Collector } from '../engine/collector.ts';
import { isServing } from './status.ts';

/** The highest zxid of the serving members, over the last day. Empty while no member serves. */
export const zxids: Collector<readonly TimedSample<bigint>[]> = {
  name: 'zxid',
  cost: 'none',
  open({ source: { status } }) {
    const history = new Samples<bigint>({ maxSamples: 288, apartMs: 300_000 });
    return {
      everyMs: 0,
      read({ nowMs }) {
        const [latest] = status.viewModel
          .view()
          .members.filter(isServing)
          .flatMap(({ zxid, polledAtMs }) =>
            zxid === null ? [] : { atMs: polledAtMs ?? nowMs, value: BigInt(zxid) },
          )
          .sort((a, b) => Number(b.value - a.value) || b.atMs - a.atMs);
        return { value: latest === undefined ? [] : history.add(latest) };
      },
    };
  },
};
