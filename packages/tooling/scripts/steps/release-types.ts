/** The command of a stage, in the gate or with `--long`. */
export interface Form {
  /** Number of passed runs of the command that make the stage complete; 1 by default. */
  readonly units?: number;
  /** Returns the command-line arguments for `node`. */
  arguments(seed: number): readonly string[];
  environment?(seed: number): Readonly<Record<string, string>>;
}

export interface StageDefinition {
  readonly name: string;
  /** Set if the stage grades times, or needs all cores. */
  readonly runsAlone?: boolean;
  readonly gate?: Form;
  readonly long?: Form;
}

/** A stage of the release check in one of its two forms. */
export interface Stage extends Form, Pick<StageDefinition, 'name' | 'runsAlone'> {
  /** The server's half also has the client, the shell, the files, and what concerns the whole package. */
  readonly half: 'dashboard' | 'server';
  /** False for the form that `--long` runs. */
  readonly isGate: boolean;
  readonly units: number;
}

export interface Unit {
  readonly stage: Stage;
  readonly seed: number;
}

/** One run of one unit. */
export interface Result {
  readonly stage: string;
  /** A result without this field is that of a long form. */
  readonly isGate?: boolean;
  readonly seed: number;
  readonly commit: string;
  /** The Git tree of the tested files, including uncommitted changes. Without it, the commit stands for the files. */
  readonly tree?: string;
  readonly seconds: number;
  readonly code: number;
}
