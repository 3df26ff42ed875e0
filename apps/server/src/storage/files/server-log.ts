import { join } from 'node:path';
import { onFileProblem } from './data-file.ts';
import { FoldedLines } from './folded-lines.ts';
import { RotatingLog } from './rotating-log.ts';

/** Log file in the data folder, for errors, problems of stored files and the log output of embedded members. */
export interface ServerLog {
  readonly add: (line: string) => void;
  /** Resolves when everything is written. */
  readonly close: () => Promise<void>;
}

export function openServerLog(dataDir: string): ServerLog {
  const file = new RotatingLog(join(dataDir, 'vivarium.log'));
  const lines = new FoldedLines((line) => file.write(line), Date.now);
  const unsubscribe = onFileProblem(dataDir, ({ message }) => lines.add(`${message}\n`));
  return {
    add: (line) => lines.add(line.endsWith('\n') ? line : `${line}\n`),
    async close() {
      unsubscribe();
      lines.close();
      await file.settled();
    },
  };
}
