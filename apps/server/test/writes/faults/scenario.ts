import { seeded } from '../../seeded.ts';
import { NAMES, PREVIEWS, treeAt } from '../plans/job-kinds.ts';
import { RIVAL_OPS } from '../plans/rival.ts';
import { OPEN, RESTRICTED, type Tree } from '../plans/trees.ts';
import type { Disturbance } from './disturbed-dashboard.ts';
import { LINK_FAULTS } from './faulty-link.ts';

/** Their number has no common factor with that of the faults, so consecutive seeds cover every pair. */
const KINDS = [...Object.keys(PREVIEWS), 'deleteall', 'single'];
const FAULTS = [...LINK_FAULTS, 'kill'] as const;
/** Enough for the batches that are sent as multis. */
const MANY = 450;

export interface Scenario {
  readonly kind: string;
  readonly root: string;
  readonly here: string;
  readonly there: string;
  readonly before: Tree;
  /** The source of an import or a restore. */
  readonly wanted: Tree;
  /** The shell's line, for the kinds without a preview. */
  readonly line: string;
  /** Whether a killed job is resumed before it is undone. */
  readonly resumes: boolean;
  /** Draws the disturbance of a job or an undo that makes about so many writes. */
  disturbanceOf(phase: 'job' | 'undo', writes: number): Disturbance;
}

export function scenarioOf(seed: number): Scenario {
  const draw = seeded(seed);
  const pick = <T>(all: readonly T[]): T => all[draw(all.length)] as T;
  const kind = KINDS[seed % KINDS.length] as string;
  const root = `/seed${seed}`;
  const [here, there] = [`${root}/here`, `${root}/there`];
  const leaves = draw(8) === 0 ? MANY : 2;
  const treeOf = (top: string, leaf: string): Tree => {
    const znode = () => ({ data: pick(['', 'one', 'two']), acl: pick([OPEN, OPEN, RESTRICTED]) });
    const tree = treeAt(
      top,
      NAMES.map(() => (draw(6) === 0 ? null : znode())),
    );
    for (let index = 0; index < leaves; index += 1)
      tree[`${top}/${leaf}${index}x`] = { data: `one ${index}`, acl: OPEN };
    return tree;
  };
  const leaf = `${here}/old0x`;
  const singles = [
    `create ${here}/made one`,
    `set ${leaf} two`,
    `delete ${leaf}`,
    `setAcl ${leaf} ${RESTRICTED}`,
  ];
  const tops = ['copy', 'move'].includes(kind) ? [here, there] : [here];
  return {
    kind,
    root,
    here,
    there,
    before: {
      [root]: { data: '', acl: OPEN },
      ...treeOf(here, 'old'),
      ...(kind === 'apply' && treeOf(there, 'new')),
    },
    wanted: treeOf(here, 'new'),
    line: kind === 'single' ? pick(singles) : `deleteall ${here}`,
    resumes: draw(2) === 0,
    disturbanceOf: (phase, writes) => ({
      fault: phase === 'job' ? (FAULTS[seed % FAULTS.length] as Disturbance['fault']) : pick(FAULTS),
      // The first multi follows 256 single writes.
      afterWrites: writes >= MANY ? 255 + draw(3) : draw(Math.max(1, writes)),
      afterRequests: draw(4) === 0 ? draw(8) : null,
      forMs: pick([100, 400, 1_200]),
      rivalWrites: Array.from({ length: draw(4) }, () => ({
        op: pick(RIVAL_OPS),
        path: pick(tops) + pick([...NAMES, '/old0x']),
        at: draw(Math.min(writes, 20) + 6),
      })),
    }),
  };
}
