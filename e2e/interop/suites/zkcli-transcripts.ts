import {
  apacheVersionClassPath,
  installApacheVersion,
  NEWEST_APACHE,
} from '../../harness/apache-versions.ts';
import {
  type RunningServer,
  run,
  type ServerKind,
  startServer,
  vivariumCommand,
} from '../../harness/index.ts';
import { mask } from '../masks.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { subject } from '../subject.ts';
import { type Answers, answersIn, type Section, sections, serverConfig, zkCli, zkCliEnv } from './zkcli.ts';

const binaryScript = new URL('../transcripts/zkcli-3.9.txt', import.meta.url);
const NEWEST = NEWEST_APACHE;
const shellScript = new URL('../transcripts/zkcli-shell.txt', import.meta.url);

const ourShell = `${vivariumCommand.file} ${vivariumCommand.args[0]} cli`;

/** A shell and the server that it connects to. */
interface Pairing {
  readonly name: string;
  readonly shell: 'zkCli.sh' | 'vivarium cli';
  readonly server: ServerKind;
}

const reference: Pairing = { name: 'zkCli.sh on Apache', shell: 'zkCli.sh', server: 'apache' };
const subjects: readonly Pairing[] = [
  { name: 'vivarium cli on Apache', shell: 'vivarium cli', server: 'apache' },
  { name: 'vivarium cli on the subject', shell: 'vivarium cli', server: subject },
];

/** Commands that are passed to the shell as command-line arguments. Exit code, stdout and stderr are compared. */
const oneShots: readonly (readonly string[])[] = [
  ['create', '/one', 'a b'],
  ['get', '/one'],
  ['get', '-s', '/one'],
  ['ls', '/'],
  ['get', '/absent'],
  ['get'],
  ['nonsense'],
  ['set', '-v', '7', '/one', 'x'],
];

/**
 * Sections of the transcript that are skipped because the shells differ on purpose:
 * - An invalid number ends Apache's shell with a stack trace. Ours prints an error.
 * - Apache's `addWatch` reuses the mode of the previous call. The section "lasting watches" tests `addWatch` with
 *   explicit modes instead.
 */
const leftOut = new Set(['a number that is none ends the shell', 'watches']);

/**
 * The sections in which no command fails. After every other one, our shell must exit with 1 where Apache's exits with
 * 0, because Apache's reports only the last command, and not all of its failures.
 */
const succeeding = new Set(['words and quotes', 'several watches hear once']);

function expectedOutput(title: string, printed: string): string {
  return succeeding.has(title) ? printed : printed.replace(/exit code 0$/, 'exit code 1');
}

/** Checks that `vivarium cli` prints the same as zkCli.sh, on Apache's server and on ours. */
export const zkCliTranscriptsSuite: Suite = {
  name: 'vivarium cli',
  tag: 'release',
  mayRepeat: 'zkCli.sh prints watch events from another thread, and may exit first',
  run: compareShells,
};

async function compareShells(report: SuiteReport): Promise<void> {
  await compareNewest(report);
  const theirs = await sessionsOf(reference);
  for (const pairing of subjects) {
    const ours = await sessionsOf(pairing);
    for (const [index, { title }] of scripts().entries()) {
      const [expected, answered] = [theirs.answers[index]!, ours.answers[index]!];
      report.compare(
        `${pairing.name}, ${title}: output`,
        expectedOutput(title, expected.printed),
        answered.printed,
      );
      report.compare(`${pairing.name}, ${title}: watch events`, expected.events, answered.events);
    }
    for (const [index, words] of oneShots.entries()) {
      const title = `${pairing.name}, ${words.join(' ')}: both streams and exit code`;
      report.compare(title, theirs.oneShots[index]!, ours.oneShots[index]!);
    }
  }
}

/** Compares the options that Debian's zkCli.sh lacks with the shell of the newest release. */
async function compareNewest(report: SuiteReport): Promise<void> {
  await installApacheVersion(NEWEST);
  const server = await startServer({ kind: subject, config: serverConfig });
  const theirs = `java -Dfile.encoding=UTF-8 -Dorg.slf4j.simpleLogger.defaultLogLevel=off -cp '${apacheVersionClassPath(NEWEST)}' org.apache.zookeeper.ZooKeeperMain`;
  try {
    for (const { title, commands } of sections(binaryScript)) {
      const printedBy = async (command: string): Promise<string> => {
        const { printed } = await answersOf(command, server, {
          title,
          commands: `${commands}delete /blob\n`,
        });
        return printed.replace(/^JLine support is.*\n/m, '');
      };
      report.compare(`zkCli.sh ${NEWEST}, ${title}`, await printedBy(theirs), await printedBy(ourShell));
    }
  } finally {
    await server.stop();
  }
}

function scripts(): Section[] {
  return [...sections(), ...sections(shellScript)].filter(({ title }) => !leftOut.has(title));
}

async function sessionsOf(
  pairing: Pairing,
): Promise<{ readonly answers: Answers[]; readonly oneShots: string[] }> {
  const server = await startServer({ kind: pairing.server, config: serverConfig });
  try {
    const answers: Answers[] = [];
    for (const section of scripts()) answers.push(await session(pairing, server, section));
    const single: string[] = [];
    for (const words of oneShots) single.push(await oneShot(pairing, server, words));
    return { answers, oneShots: single };
  } finally {
    await server.stop();
  }
}

async function session({ shell }: Pairing, server: RunningServer, section: Section): Promise<Answers> {
  const { printed, events } = await answersOf(shell === 'zkCli.sh' ? zkCli : ourShell, server, section);
  return { printed: withoutDifferences(printed), events: inOrderOfKind(events) };
}

/**
 * Runs one section of a transcript in a shell and then sends `quit`. If the input ended without `quit`, Apache's
 * shell would leave its session open until it expires.
 */
async function answersOf(
  command: string,
  server: RunningServer,
  { title, commands }: Section,
): Promise<Answers> {
  const finished = await run(
    'bash',
    ['-c', `exec ${command} -server ${server.address} -waitforconnection 2>&1`],
    { input: `${commands}quit\n`, env: zkCliEnv },
  );
  return answersIn(finished, server.port, title);
}

async function oneShot({ shell }: Pairing, server: RunningServer, words: readonly string[]): Promise<string> {
  const command = shell === 'zkCli.sh' ? [zkCli] : [vivariumCommand.file, vivariumCommand.args[0]!, 'cli'];
  const args = [...command.slice(1), '-server', server.address, '-waitforconnection', ...words];
  const { stdout, stderr, code } = await run(command[0]!, args, { env: zkCliEnv });
  const isNoise = (line: string): boolean => /^(SLF4J:.*|WatchedEvent .*|WATCHER::|)$/.test(line);
  const lines = (text: string): string =>
    mask(text, server.port)
      // Mask zxids. Apache's shell leaves its session open, so later transactions get different zxids.
      .replace(/Zxid = 0x[0-9a-f]+/g, 'Zxid = <zxid>')
      .split('\n')
      .filter((line) => !isNoise(line))
      .join('\n');
  return `out\n${lines(stdout)}\nerr\n${withoutDifferences(lines(stderr))}\nexit code ${code}`;
}

/**
 * Removes the intended differences between the shells' output: the version, the line about JLine, our `help`
 * command, and the usage of options that came after Debian's version. Also normalizes the error text of a refused `addauth`. That text differs because our shell waits for the
 * reply, while Apache's reports the refusal with the next command.
 */
function withoutDifferences(printed: string): string {
  return printed
    .replace(/^ZooKeeper CLI version: .*$/gm, 'ZooKeeper CLI version: <version>')
    .replace(/^(\t?get \[-s\] \[-w\]) \[-b\] \[-x\]/gm, '$1')
    .replace(/^(\t?set) path data \[-s\] \[-v version\] \[-b\]$/gm, '$1 [-s] [-v version] path data')
    .replace(/^KeeperErrorCode = AuthFailed for .*$/gm, 'Not connected')
    .split('\n')
    .filter((line) => line !== '\thelp ' && !line.startsWith('JLine support is'))
    .join('\n');
}

/** Sorts consecutive `WatchRemoved` events, because Apache's client reports them in no fixed order. */
function inOrderOfKind(events: string): string {
  const lines = events.split('\n');
  const isRemoval = (line: string | undefined): boolean => line?.includes('WatchRemoved') === true;
  for (let at = 0; at < lines.length; at += 1) {
    let end = at;
    while (isRemoval(lines[end])) end += 1;
    if (end > at) lines.splice(at, end - at, ...lines.slice(at, end).sort());
    at = Math.max(at, end - 1);
  }
  return lines.join('\n');
}
