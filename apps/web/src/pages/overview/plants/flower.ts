/** A subtree of mostly ephemeral znodes (`isOfClients`) is drawn with one leaf per ephemeral, up to this limit. */
const LEAVES_MAX = 13;
/** Extra height of a subtree's flower drawing if its rays end in leaves instead of dots, px. */
const LEAF_HEIGHT = 5;
/**
 * A subtree is drawn as a flower: a fan of rays, each ending in a dot or leaf (a `Tip`). The higher the subtree's write
 * rate, the more dots are highlighted. At this rate, in writes per second, all of them are.
 */
const BUSY_PER_SECOND = 12;

export interface Tip {
  readonly x: number;
  readonly y: number;
  readonly isBusy: boolean;
  /** Rotation from vertical, in degrees. Used only if this end of a ray is drawn as a leaf. */
  readonly turn: number;
}

export interface Flower {
  readonly rays: string;
  readonly tips: readonly Tip[];
  /** Distance from the centre of the flower to its top. */
  readonly height: number;
}

export interface FlowerSize {
  readonly znodes: number;
  readonly isOfClients: boolean;
  readonly writesPerSecond: number;
  readonly scale: number;
}

/**
 * Computes the flower that represents a subtree: a fan of rays that start at (0, 0). The number of rays grows
 * logarithmically with the znode count. If `isOfClients` is true, there is one ray per znode, up to `LEAVES_MAX`.
 */
export function flowerOf({ znodes, isOfClients, writesPerSecond, scale }: FlowerSize): Flower {
  const fullness = Math.log10(Math.max(znodes, 2));
  const height = scale * (isOfClients ? 17 : 7 + 5.4 * fullness);
  const count = isOfClients ? Math.min(LEAVES_MAX, Math.max(1, znodes)) : Math.round(3 + 3.4 * fullness);
  const opening = Math.min(1.35, 0.35 + count * 0.075);
  const share = writesPerSecond > 0 ? 0.12 + writesPerSecond / BUSY_PER_SECOND : 0;
  const busy = Math.round(count * Math.min(1, share));
  // Multiplying a ray's index by a number that is coprime to `count` scatters the highlighted tips.
  const stride = count % 7 === 0 ? 11 : 7;
  let rays = '';
  const tips: Tip[] = [];
  for (let at = 0; at < count; at += 1) {
    const angle = count === 1 ? 0 : -opening + (2 * opening * at) / (count - 1);
    const length = height * (1 - 0.16 * Math.abs(angle / 1.35) + (at % 2 === 0 ? 0.07 : 0));
    const [x, y] = [round(Math.sin(angle) * length), round(-Math.cos(angle) * length)];
    rays += `M0 0Q${round(Math.sin(angle) * length * 0.35)} ${round(-length * 0.62)} ${x} ${y}`;
    tips.push({ x, y, isBusy: (at * stride) % count < busy, turn: Math.round((angle * 180) / Math.PI) });
  }
  return { rays, tips, height: height * 1.07 + (isOfClients ? LEAF_HEIGHT : 0) };
}

const round = (n: number): number => Math.round(n * 10) / 10;
