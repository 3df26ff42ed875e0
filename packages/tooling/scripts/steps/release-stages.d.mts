/** A stage of the release check in one of its two forms. */
export interface Stage {
  readonly name: string;
  /** The server's half also has the client, the shell, the files, and what concerns the whole package. */
  readonly half: 'dashboard' | 'server';
  /** False for the form that `--long` runs. */
  readonly isGate: boolean;
  /** Number of passed runs of the command that make the stage complete. */
  readonly units: number;
  /** Set if the stage grades times, or needs all cores. */
  readonly runsAlone?: boolean;
  /** Returns the command-line arguments for `node`. */
  arguments(seed: number): readonly string[];
  environment?(seed: number): Readonly<Record<string, string>>;
}

export const GATE_STAGES: readonly Stage[];
export const LONG_STAGES: readonly Stage[];
export function stagesNamed(text: string, isLong: boolean): Stage[];
