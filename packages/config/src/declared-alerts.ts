import type { SecretSource } from './declared-ensemble.ts';

export type DestinationKind = 'webhook' | 'slack' | 'alertmanager';

/** A destination for alert notifications. */
export interface DeclaredDestination {
  readonly kind: DestinationKind;
  /** The URL itself or, if it is secret, the file or environment variable that holds it. */
  readonly url: SecretSource | { readonly text: string };
  /** YAML path of this entry, for error messages. */
  readonly place: string;
}

/** An alert rule. If `forMs` or `limit` is null, the rule's default value applies. */
export interface DeclaredRule {
  readonly when: string;
  readonly forMs: number | null;
  readonly limit: number | null;
  /** Ensembles that the rule applies to, by name or as `tag:<tag>`; empty for all. */
  readonly on: readonly string[];
}

/** The `alerts:` section of a vivarium.yaml. */
export interface DeclaredAlerts {
  readonly to: readonly DeclaredDestination[];
  /** The alert rules; null means that the default rules apply. */
  readonly rules: readonly DeclaredRule[] | null;
}
