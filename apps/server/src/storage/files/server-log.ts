import { join } from 'node:path';
import { FoldedLines } from './folded-lines.ts';
import { RotatingLog } from './rotating-log.ts';

/** Log file in the data folder, for errors and for the log output of embedded members. */
export interface ServerLog {
  readonly add: (line: string) => void;
  /** Resolves when everything is written. */
  readonly close: () => Promise<void>;
}

export function openServerLog(dataDir: string): ServerLog {
  const file = new RotatingLog(join(dataDir, 'vivarium.log'));
  const lines = new FoldedLines((line) => file.write(line), Date.now);
  return {
    add: (line) => lines.add(line.endsWith('\n') ? line : `${line}\n`),
    async close() {
      lines.close();
      await file.settled();
    },
  };
}
