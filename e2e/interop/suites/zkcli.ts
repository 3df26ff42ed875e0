import { readFileSync } from 'node:fs';
import { type Finished, type RunningServer, run, startServer } from '../../harness/index.ts';
import { mask } from '../masks.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { kindOf, type Side } from '../subject.ts';

const script = new URL('../transcripts/zkcli.txt', import.meta.url);
export const zkCli = '/usr/share/zookeeper/bin/zkCli.sh';

export const zkCliEnv = {
  CLIENT_JVMFLAGS:
    '-Dfile.encoding=UTF-8 -Dsun.stdout.encoding=UTF-8 -XX:TieredStopAtLevel=1 -XX:+UseSerialGC',
  LC_ALL: 'C.UTF-8',
  TZ: 'UTC',
};

/**
 * Settings of both compared servers. The session timeout is so long that no session expires during the test. Apache's
 * shell does not close a session whose `addauth` was refused, and the expiry of that session would shift all later
 * zxids.
 */
export const serverConfig = {
  extendedTypesEnabled: 'true',
  enforceQuota: 'true',
  minSessionTimeout: '3600000',
  maxSessionTimeout: '3600000',
};

export interface Section {
  readonly title: string;
  readonly commands: string;
}

export interface Answers {
  /** Output of the commands. */
  readonly printed: string;
  /**
   * Printed watch events. They are separate from `printed`, because another thread prints them at unpredictable times.
   */
  readonly events: string;
}

/** Runs the same commands in Apache's zkCli.sh against Apache's server and ours, and compares the output. */
export const zkCliSuite: Suite = { name: 'zkCli.sh', tag: 'release', run: compareSessions };

async function compareSessions(report: SuiteReport): Promise<void> {
  const [theirs, ours] = await Promise.all([answersOf('reference'), answersOf('subject')]);
  for (const [index, { title }] of sections().entries()) {
    report.compare(`${title}: output`, theirs[index]!.printed, ours[index]!.printed);
    report.compare(`${title}: watch events`, theirs[index]!.events, ours[index]!.events);
  }
}

export function sections(from: URL = script): Section[] {
  const text = readFileSync(from, 'utf8').replace(/^#.*\n/gm, '');
  return text
    .split(/^--- /m)
    .slice(1)
    .map((section) => {
      const end = section.indexOf('\n');
      return { title: section.slice(0, end), commands: section.slice(end + 1) };
    });
}

async function answersOf(side: Side): Promise<Answers[]> {
  const server = await startServer({ kind: kindOf[side], config: serverConfig });
  try {
    const answers: Answers[] = [];
    for (const section of sections()) answers.push(await session(server, section));
    return answers;
  } finally {
    await server.stop();
  }
}

/** Runs the commands of one section of zkcli.txt in a new zkCli.sh process. */
async function session(server: RunningServer, { title, commands }: Section): Promise<Answers> {
  const shell = `exec ${zkCli} -server ${server.address} -waitforconnection 2>&1`;
  const finished = await run('bash', ['-c', shell], {
    input: `${commands}quit\n`,
    env: zkCliEnv,
  });
  return answersIn(finished, server.port, title);
}

/** Splits the output of a shell into commands and events, and masks values that differ between two identical runs. */
export function answersIn({ stdout, code }: Finished, port: number, title: string): Answers {
  const events: string[] = [];
  // The shell's event thread prints "\n<text>\n" at any time, even in the middle of a line of command output.
  const lines = mask(stdout, port)
    .replace(/\nWATCHER::\n/g, '')
    .replace(/\n(WatchedEvent .*)\n/g, (_, event: string) => {
      events.push(event);
      return '';
    })
    .split('\n');
  // Ignore the final event of a closing session: the order in which threads end decides whether it is printed.
  const isFarewell = (event: string): boolean => event.startsWith('WatchedEvent state:Closed');
  const isNoise = (line: string): boolean => line === '' || line.startsWith('SLF4J:');
  // After a refused login, a race between the shell's threads decides which of two errors it prints.
  const isRefused = (line: string): boolean => line.startsWith('KeeperErrorCode = AuthFailed for ');
  const printed = lines
    .filter((line) => !isNoise(line))
    .map((line) => (isRefused(line) ? 'Not connected' : line));
  if (!printed.includes('Welcome to ZooKeeper!')) throw new Error(`${title}: the shell said\n${stdout}`);
  return {
    printed: [...inOrder(printed), `exit code ${code}`].join('\n'),
    events: events.filter((event) => !isFarewell(event)).join('\n'),
  };
}

/** Sorts the identities that `whoami` lists, because they are a set. */
function inOrder(lines: readonly string[]): string[] {
  const ordered = [...lines];
  for (const [at, line] of lines.entries()) {
    if (line !== 'Auth scheme: User') continue;
    let end = at + 1;
    while (/^(ip|digest|super): ?/.test(lines[end] ?? '')) end += 1;
    ordered.splice(at + 1, end - at - 1, ...lines.slice(at + 1, end).sort());
  }
  return ordered;
}
