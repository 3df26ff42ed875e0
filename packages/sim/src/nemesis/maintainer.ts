import type { SimPrng } from '../prng/prng.ts';
import type { World } from '../run/world.ts';

const EVERY_MS_MAX = 6000;

/** Simulates an administrator who repeatedly asks the leader to hand over leadership while other faults occur. */
export class Maintainer {
  private readonly world: World;
  private readonly prng: SimPrng;
  private isOver = false;

  constructor(world: World, prng: SimPrng) {
    this.world = world;
    this.prng = prng;
  }

  start(): void {
    const { world, prng } = this;
    world.schedule.after(prng.between(100, EVERY_MS_MAX) * 1000, () => {
      if (this.isOver) return;
      const { sid } = prng.pick(world.hosts);
      const to = prng.chance(1, 2) ? sid : null;
      // Ask every member: only a leader acts on the request, and during a partition there may be an old leader too.
      for (const host of world.hosts) host.wantHandOver(to);
      this.start();
    });
  }

  stop(): void {
    this.isOver = true;
  }
}
