import type { ZooKeeper } from '@vivarium/client';
import type { Readings } from '../bulk/other-client.ts';
import type { Tree } from './shapes.ts';

/** In the order in which they run: `import` reads the file of `export`, and `compare` needs the copy that it makes. */
export const TASKS = ['read', 'write', 'search', 'export', 'backup', 'preview', 'import', 'compare'] as const;
export type Task = (typeof TASKS)[number];

export const CPU = 'CPU time, s';

export interface Scene {
  readonly address: string;
  readonly client: ZooKeeper;
  readonly tree: Tree;
  /** An empty directory for the tasks of one way. */
  readonly dir: string;
  readonly checkout: string;
}

/** One way of doing the tasks. Each checks its result, and returns what it has cost. */
export type Way = { readonly [Name in Task]?: (scene: Scene) => Promise<Readings> };
