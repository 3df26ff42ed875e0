import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  type Ensemble,
  freshDirectory,
  run,
  type ServerKind,
  startEnsemble,
  vivariumCommand,
} from '../../harness/index.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { answersIn, zkCli, zkCliEnv } from './zkcli.ts';

const members: readonly ServerKind[] = ['apache', 'apache', 'apache'];
/** skipACL allows any client to reconfigure; otherwise Apache requires an administrator. */
const config = { reconfigEnabled: 'true', skipACL: 'yes', standaloneEnabled: 'false' };
/** Shell command that is run after each step. Its fixed answer marks where that step's output ends. */
const BETWEEN = { line: 'printwatches', answer: 'printwatches is on' };

/** Reconfigures an Apache ensemble once with zkCli.sh and once with `vivarium cli`; the output must be the same. */
export const reconfigurationSuite: Suite = {
  name: 'reconfiguration',
  tag: 'release',
  mayRepeat: "Apache's members drop connections while they reconfigure",
  run: compareShells,
};

interface Step {
  readonly title: string;
  readonly line: string;
}

async function compareShells(report: SuiteReport): Promise<void> {
  const ensemble = await startEnsemble({ members, config, label: 'reconfiguration' });
  try {
    const steps = stepsOn(ensemble);
    const theirs = await answers(ensemble, zkCli, steps);
    const ours = await answers(ensemble, `${vivariumCommand.file} ${vivariumCommand.args[0]} cli`, steps);
    for (const [index, { title }] of steps.entries())
      report.compare(title, theirs[index] ?? '', ours[index] ?? 'nothing');
  } finally {
    await ensemble.end();
  }
}

/**
 * Returns the shell commands to compare. They restore the initial membership at the end, so that the second shell
 * starts from the same state. They never remove the leader, which is the last member.
 */
function stepsOn({ members: servers }: Ensemble): Step[] {
  const lines = servers.map(({ server, sid }) => `${lineOf(server.dir, sid)};${server.address}`);
  const [, second = ''] = lines;
  const file = join(freshDirectory('reconfiguration-files'), 'members.cfg');
  writeFileSync(file, `# the members\n${lines.join('\n')}\n`);
  const steps: readonly (readonly [string, string])[] = [
    ['a whole list, which says where clients connect', `reconfig -members ${lines.join(',')}`],
    ['a version that is not in force', 'reconfig -v abcdef -remove 2'],
    ['a member leaves', 'reconfig -s -remove 2'],
    ['the configuration without it', 'config'],
    ['it joins', `reconfig -add ${second}`],
    ['what clients should connect to', 'config -c'],
    ['it leaves once more', 'reconfig -remove 2'],
    ['a whole list in a file', `reconfig -file ${file}`],
    ['nobody is left', 'reconfig -remove 1,2,3'],
    ['a server line that is none', 'reconfig -add server.9=nonsense'],
    ['two ways at once', `reconfig -members ${second} -remove 1`],
    ['no way at all', 'reconfig'],
    ['the configuration at last', 'config'],
  ];
  return steps.map(([title, line]) => ({ title, line }));
}

/**
 * Returns the server line of a member, such as `server.3=127.0.0.1:quorum:election:participant`. Apache moves these
 * lines from zoo.cfg to a separate file.
 */
function lineOf(dir: string, sid: number): string {
  const moved = /^dynamicConfigFile=(.*)$/m.exec(readFileSync(join(dir, 'zoo.cfg'), 'utf8'))?.[1];
  const text = readFileSync(moved ?? join(dir, 'zoo.cfg'), 'utf8');
  const line = new RegExp(`^server\\.${sid}=[^:]+:\\d+:\\d+`, 'm').exec(text)?.[0];
  if (line === undefined) throw new Error(`${dir} names no server.${sid}`);
  return `${line}:participant`;
}

/** Runs the steps in a shell and returns the output of each. The shell connects to member 1, which no step removes. */
async function answers(ensemble: Ensemble, shell: string, steps: readonly Step[]): Promise<string[]> {
  const { server } = ensemble.member(1);
  const input = steps.map(({ line }) => `${line}\n${BETWEEN.line}\n`).join('');
  const command = `exec ${shell} -server ${server.address} -waitforconnection 2>&1`;
  const finished = await run('bash', ['-c', command], {
    input: `${BETWEEN.line}\n${input}quit\n`,
    env: zkCliEnv,
  });
  const { printed } = answersIn(finished, 0, shell);
  return (
    printed
      .replace(/^version=[0-9a-f]+$/gm, 'version=<version>')
      // Sort the addresses: Apache's shell keeps them in a hash table.
      .replace(/^[0-9a-f]+ (127\.0\.0\.1:.*)$/gm, (_, list: string) => `<version> ${list.split(',').sort()}`)
      .replace(/ = (?:0x)?[0-9a-f]+$/gm, ' = <number>')
      .split(BETWEEN.answer)
      .slice(1, -1)
      .map((answer) => answer.trim())
  );
}
