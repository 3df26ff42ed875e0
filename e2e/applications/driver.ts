import type { Finding } from '@vivarium/contract';
import type { Site } from './site.ts';

/** The finding that an outage must cause. */
export interface Expected {
  readonly rule: string;
  /** Units or processes that its text, evidence or fix must name. */
  readonly names: readonly string[];
  /** Default: `now`. */
  readonly level?: Finding['level'];
  /** How long the application itself tolerates the fault, ms. */
  readonly toleratedMs?: number;
}

export interface Fault {
  cause(): Promise<Expected>;
  repair(): Promise<unknown>;
}

/** Work and faults during which our verdict is compared with the application's own. Each ends with it healthy. */
export interface Exercises {
  /** Runs the application's own health check. Returns its complaint; null if it has none. */
  complaint(): Promise<string | null>;
  readonly routines: Readonly<Record<string, () => Promise<unknown>>>;
  /** The outage of `breakIt` follows these. */
  readonly faults: Readonly<Record<string, Fault>>;
  /** A rule that rightly reports these events taken together, and whose finding outlasts them. */
  readonly lastingRule?: string;
}

/** A running application. */
export interface Running {
  /** Asks the application itself, not ZooKeeper, whether it serves. */
  works(): Promise<boolean>;
  /** Causes the outage. */
  breakIt(): Promise<Expected>;
  /** Does what the finding says, with the names that it gives. Returns what was done, for the table. */
  follow(finding: Finding): Promise<string>;
  /** Counts the rows, records or documents that were acknowledged, and those of them that the application returns. */
  count?(): Promise<{ readonly acknowledged: number; readonly found: number }>;
  readonly exercises?: Exercises;
}

/** Starts, breaks and repairs one real application. */
export interface Driver {
  /** The application's `kind` in the API. */
  readonly kind: string;
  /** With the version. */
  readonly name: string;
  readonly outage: string;
  start(site: Site): Promise<Running>;
}

/** Returns the first group of `pattern` in the finding's fix. Throws if the fix says something else. */
export function fromFix({ fix }: Finding, pattern: RegExp): string {
  const found = pattern.exec(fix.en)?.[1];
  if (found === undefined) throw new Error(`the fix does not match ${pattern}: ${fix.en}`);
  return found;
}

/** Throws unless the finding offers this command. The drivers run the class that the command's script starts. */
export function expectCommand({ copy }: Finding, command: string): void {
  if (copy !== command) throw new Error(`the finding offers ${copy}, not ${command}`);
}
