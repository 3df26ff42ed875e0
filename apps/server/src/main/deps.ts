import type { MayHere } from '../base/principal.ts';
import type { TreeSight } from '../storage/state/tree-facts.ts';
import type { Services } from './assemble.ts';
import type { AddedEnsembles } from './ensembles/added-ensembles.ts';
import type { Shared } from './shared.ts';

export type Separate = (tree: TreeSight) => Promise<() => void>;
export interface ServerDeps extends Omit<Shared, 'may'> {
  readonly may: MayHere;
}
export interface HomeDeps extends ServerDeps {
  readonly ensembles: () => readonly { readonly name: string; readonly deps: Deps }[];
  readonly added: () => AddedEnsembles | null;
}
export type Deps = Services;
