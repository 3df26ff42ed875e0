import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from '../../../../packages/tooling/test/sources.ts';
import { type Ended, launcher, run } from '../built.ts';

/**
 * Runs the guide's `rolling-restart.sh` as it is printed.
 * @param restart the body of `restart-member.sh`
 */
export function runRollingRestart(folder: string, restart: string, connect: string): Promise<Ended> {
  const [, script] = /^ {3}(#!\/bin\/sh\n.*?)^ {3}```/ms.exec(text('docs/guide/recovery.md')) ?? [];
  if (script === undefined) throw new Error('the guide has no script');
  const write = (name: string, content: string): string => {
    writeFileSync(join(folder, name), content, { mode: 0o755 });
    return join(folder, name);
  };
  write('vivarium', `#!/bin/sh\nexec '${process.execPath}' '${launcher}' "$@"\n`);
  const args = [
    write('rolling-restart.sh', script.replace(/^ {3}/gm, '')),
    write('restart-member.sh', `#!/bin/sh\n${restart}\n`),
    ...['--connect', connect, '--admin-port', '0'],
  ];
  return run('sh', args, { PATH: `${folder}:${process.env.PATH}` });
}
