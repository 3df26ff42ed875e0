import { userInfo } from 'node:os';
import type { ChangeAuthor } from '../../storage/files/shared-list.ts';

/** Stands for whoever edited vivarium.yaml or its variables, which the server cannot know. */
export const CONFIGURATION: ChangeAuthor = { who: 'configuration', from: 'configuration' };

/** Returns the operating system user who runs this command. */
export function terminalAuthor(): ChangeAuthor {
  return { who: `terminal:${userName()}`, from: 'terminal' };
}

function userName(): string {
  try {
    return userInfo().username;
  } catch {
    // A container may run under an ID that has no name.
    return String(process.getuid?.());
  }
}
