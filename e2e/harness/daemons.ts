import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';

/**
 * Kills the servers that `zkServer.sh start` has left running below a work directory. They are not in the process group
 * of the script, so only their pid files name them.
 */
export async function killDaemonsIn(directory: string): Promise<void> {
  const found = await new Promise<string>((resolve) =>
    execFile('find', [directory, '-name', 'zookeeper_server.pid', '-print0'], (_, stdout) => resolve(stdout)),
  );
  for (const file of found.split('\0').slice(0, -1)) {
    try {
      const pid = Number(readFileSync(file, 'utf8'));
      // The pid of a stale file may belong to a process that no test has started.
      if (readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(directory)) process.kill(pid, 'SIGKILL');
    } catch {
      // The server has already exited.
    }
  }
}
