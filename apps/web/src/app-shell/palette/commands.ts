/** An entry of the command palette. Pressing Enter runs the selected entry. */
export interface PaletteCommand {
  readonly id: string;
  readonly text: string;
  /** Secondary text: what the command does or what it acts on. */
  readonly note?: string | undefined;
  /** Keyboard shortcut for this command. */
  readonly keys?: string | undefined;
  /** Reason why the command is disabled now; it is listed anyway. */
  readonly disabledReason?: string | null | undefined;
  readonly run: () => void;
}

const RECENT_MAX = 20;
let recent: readonly string[] = [];

export const recentCommands = {
  get: () => recent,
  used(id: string): void {
    recent = [id, ...recent.filter((each) => each !== id)].slice(0, RECENT_MAX);
  },
};
