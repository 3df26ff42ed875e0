import type { EnsembleView } from '@vivarium/contract';
import type { ConnectedEnsemble } from '../source/connection/connected-ensemble.ts';
import type { EnsembleClients } from '../source/connection/ensemble-clients.ts';
import type { OpenedState } from '../storage/state/open-state.ts';
import type { TreeObservation } from '../storage/state/tree-facts.ts';

/**
 * Creates separate stored state for a different ensemble that now answers at the configured addresses. Returns a
 * function that switches the dashboard to that state; call it only after the HTTP response has been sent.
 */
export type StateSeparator = (tree: TreeObservation) => Promise<() => void>;

export interface ServeOptions {
  /** Whether the dashboard takes the place of the running one with the same name. */
  readonly isRestart?: boolean;
  /** Default: the page address stays, and gets fresh state until the process ends. */
  readonly separate?: StateSeparator;
  /** Runs once the ensemble's records are open. Nothing is served before it resolves. */
  readonly beforeServing?: (opened: OpenedState) => Promise<void>;
}

export interface HostOutput {
  readonly dataDir: string;
  /** Prints lines for the person who runs the server. */
  readonly print: (line: string) => void;
  readonly log: (text: string) => void;
}

interface RunningServices {
  readonly clients: EnsembleClients;
  readonly viewModel: { view(): Pick<EnsembleView, 'client'> };
}

/** The server that runs the dashboards of saved connections. */
export interface ConnectionHost {
  readonly ensembles: readonly { readonly name: string; readonly deps: RunningServices }[];
  readonly port: number;
  serveSaved(external: ConnectedEnsemble, options: ServeOptions): Promise<unknown>;
  remove(name: string): Promise<void>;
  setFailed(name: string, hasFailed: boolean): void;
}
