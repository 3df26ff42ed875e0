import type { OwningApplication } from '@vivarium/applications';
import { familyOf, type NodeWithStat } from '../../tree/unused.ts';
import type { Job } from '../jobs/job.ts';

const APPLICATIONS_MAX = 20;
const COMMANDS_MAX = 20;
const SAMPLES_MAX = 8;
/** Samples from all znodes, which are added to those of the families. */
const SPREAD_SAMPLES = 3;

/** Lists what a person should read before the znodes of a clean-up: applications, their commands, and samples. */
export class CleanupNotes {
  readonly #job: Pick<Job, 'item'>;
  readonly #applications = new Set<string>();
  #commands = 0;

  constructor(job: Pick<Job, 'item'>) {
    this.#job = job;
  }

  get wantsCommands(): boolean {
    return this.#commands < COMMANDS_MAX;
  }

  owner({ name, isKnown, root }: OwningApplication): void {
    const key = `${isKnown} ${name} ${root}`;
    if (this.#applications.size >= APPLICATIONS_MAX || this.#applications.has(key)) return;
    this.#applications.add(key);
    this.#job.item(isKnown ? 'application' : 'maybeApplication', root, { detail: name });
  }

  command(path: string, command: string | null): void {
    if (command === null) return;
    this.#commands += 1;
    this.#job.item('command', path, { detail: command });
  }

  /** Lists znodes that are as different as possible: one of each family first, and those with data before the others. */
  samples(nodes: readonly NodeWithStat[]): void {
    const [withData, empty] = [new Map<string, NodeWithStat>(), new Map<string, NodeWithStat>()];
    for (const node of nodes) (node.stat.dataLength > 0 ? withData : empty).set(familyOf(node.path), node);
    const families = [withData, empty].flatMap((some) => spread([...some.values()], SAMPLES_MAX));
    const chosen = new Set([...families, ...spread(nodes, SPREAD_SAMPLES)]);
    for (const { path, stat } of [...chosen].slice(0, SAMPLES_MAX))
      this.#job.item('sample', path, { bytes: stat.dataLength });
  }
}

function spread(nodes: readonly NodeWithStat[], most: number): NodeWithStat[] {
  const size = Math.min(nodes.length, most);
  return Array.from(
    { length: size },
    (_, index) => nodes[Math.floor((index * nodes.length) / size)] as NodeWithStat,
  );
}
