import { parseArgs } from 'node:util';
import { NEWEST_APACHE, removeWorkDirectories } from '../harness/index.ts';
import { DRILLS, DRILLS_AND_WORKLOADS, drillNamed } from './catalog.ts';
import { type CheckOptions, type CheckResult, checkDrill, soak, WAYS, type Way } from './check.ts';
import type { Drill } from './drill.ts';
import { type Exercise, runExercise } from './procedures/exercise.ts';
import { MEMBER_CHANGES } from './procedures/membership.ts';
import { MIGRATION } from './procedures/migration.ts';
import { PROCEDURES } from './procedures/procedures.ts';
import { UPGRADE } from './procedures/upgrade.ts';
import type { Setup } from './scene.ts';
import { soakMemory } from './soaks/memory.ts';
import { soakRecipes } from './soaks/recipes.ts';
import { withDrill } from './with-drill.ts';

const HELP = `Stages ZooKeeper incidents on loopback addresses (Linux).

  list             the drills, each with the rule that must report it
  stage NAME       starts one, and prints its connection flags and logs
  check [NAME…]    runs "vivarium doctor" against each and prints a table; all drills if none is named
  follow [NAME…]   carries out the manual's procedures, member changes by restarts, a migration and an upgrade
  soak NAME        watches healthy, ordinary, demo or kafka; fails at any finding of level now or soon,
                   and with ordinary also at any pending problem
  recipes          runs the recipes of kazoo and Curator beside private znodes; fails unless all is healthy
  memory           watches 200,000 znodes with 250 writes a second; fails if the live heap keeps growing

  --for SECONDS        stage: 600, check: 60, soak: 3600, recipes: 900, memory: 7200
  --server VERSION     a release of Apache's server, or "vivarium"; default: ${NEWEST_APACHE}
  --whitelist LIST     4lw.commands.whitelist; default: *; Apache's default is srvr
  --members N          servers of a drill that needs no certain number; default: 1; the tap needs 3
  --ways LIST          check: some of ${WAYS.join(',')}; default: all
  --at-once N          check, follow: drills side by side; default: 2
  --part K/N           check: every Nth drill, beginning with the Kth; default: 1/1
  --allow-unchecked    check: accept "could not be checked"`;
/** Time from the end of staging to an incident that strikes later. */
const STRIKE_MS = 20_000;

const print = (line: string): void => void process.stdout.write(`${line}\n`);

function positive(flag: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new Error(`--${flag} ${text}: must be a whole number above 0`);
  return Number(text);
}

function waysOf(list: string): Way[] {
  return list.split(',').map((name) => {
    const way = WAYS.find((each) => each === name);
    if (way === undefined) throw new Error(`--ways ${name}: must be one of ${WAYS.join(', ')}`);
    return way;
  });
}

function partOf(drills: readonly Drill[], part: string): Drill[] {
  const [, first = 0, parts = 0] = /^(\d+)\/(\d+)$/.exec(part)?.map(Number) ?? [];
  if (first < 1 || first > parts) throw new Error(`--part ${part}: must be K/N, with K from 1 to N`);
  return drills.filter((_, at) => at % parts === first - 1);
}

function stage(drill: Drill, setup: Setup, seconds: number): Promise<number> {
  return withDrill(drill, setup, async ({ scene, connection, logFlags, subjects, strike }) => {
    print(`${drill.name}: ${drill.cause}`);
    print(`expected:   ${[drill.rule ?? 'nothing', ...subjects].join(' ')}`);
    print(`connection: ${connection.join(' ')}`);
    print(`logs:       ${logFlags.join(' ')}`);
    const strikeMs = Math.min(STRIKE_MS, (seconds * 1_000) / 3);
    print(
      `${strike ? `strikes in ${Math.round(strikeMs / 1_000)} s, ` : ''}ends in ${seconds} s or at Ctrl-C`,
    );
    await Promise.all([strike && scene.wait(strikeMs).then(strike), scene.wait(seconds * 1_000)]);
    return 0;
  });
}

async function check(drills: readonly Drill[], options: CheckOptions, atOnce: number): Promise<number> {
  const row = (name: string, cells: readonly string[]): void =>
    print(`| ${[name, ...cells].map((cell) => cell.padEnd(18)).join(' | ')} |`);
  row('drill', options.ways);
  row(
    '---',
    options.ways.map(() => '---'),
  );
  const waiting = [...drills];
  const failures: string[] = [];
  const work = async (): Promise<void> => {
    for (let drill = waiting.shift(); drill !== undefined; drill = waiting.shift()) {
      const { cells, problems } = await checkDrill(drill, options).catch(
        (error: unknown): CheckResult => ({ cells: {}, problems: [String(error)] }),
      );
      row(
        drill.name,
        options.ways.map((way) => cells[way] ?? '-'),
      );
      if (problems.length > 0) failures.push(`FAILED ${drill.name}\n  ${problems.join('\n  ')}`);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  print(['', ...failures, `${drills.length - failures.length} passed, ${failures.length} failed`].join('\n'));
  return failures.length === 0 ? 0 : 1;
}

function exercisesNamed(names: readonly string[]): Exercise[] {
  const all = [...PROCEDURES, ...MEMBER_CHANGES, MIGRATION, UPGRADE];
  const known = all.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`follow ${unknown}: must be one of ${known.join(', ')}`);
  return all.filter(({ name }) => names.length === 0 || names.includes(name));
}

async function followAll(drills: readonly Exercise[], setup: Setup, atOnce: number): Promise<number> {
  const waiting = [...drills];
  let failed = 0;
  const work = async (): Promise<void> => {
    for (let drill = waiting.shift(); drill !== undefined; drill = waiting.shift()) {
      const result = await runExercise(drill, setup).catch((error: unknown) => {
        failed += 1;
        return `FAILED ${String(error)}`;
      });
      print(`${drill.name} on ${setup.kind}: ${result}`);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  print(`${drills.length - failed} passed, ${failed} failed`);
  return failed === 0 && drills.length > 0 ? 0 : 1;
}

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      for: { type: 'string' },
      server: { type: 'string', default: NEWEST_APACHE },
      whitelist: { type: 'string', default: '*' },
      members: { type: 'string', default: '1' },
      ways: { type: 'string', default: WAYS.join(',') },
      'at-once': { type: 'string', default: '2' },
      part: { type: 'string', default: '1/1' },
      'allow-unchecked': { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  const [verb, ...names] = values.help ? [] : positionals;
  const drills = verb === 'follow' ? [] : names.map(drillNamed);
  const only = drills.length === 1 ? drills[0] : undefined;
  const seconds = (usual: string): number => positive('for', values.for ?? usual);
  const kind = values.server === 'vivarium' ? 'vivarium' : (`apache-${values.server}` as const);
  const setup: Setup = { kind, whitelist: values.whitelist, members: positive('members', values.members) };
  if (verb === 'list') {
    for (const { name, rule, cause } of DRILLS_AND_WORKLOADS)
      print(`${name.padEnd(18)} ${(rule ?? '-').padEnd(22)} ${cause}`);
    return 0;
  }
  if (verb === 'follow')
    return followAll(exercisesNamed(names), setup, positive('at-once', values['at-once']));
  if (verb === 'stage' && only !== undefined) return stage(only, setup, seconds('600'));
  if (verb === 'check') {
    const allowsUnchecked = values['allow-unchecked'];
    const options = { ...setup, seconds: seconds('60'), ways: waysOf(values.ways), allowsUnchecked };
    const chosen = partOf(drills.length === 0 ? DRILLS : drills, values.part);
    return check(chosen, options, positive('at-once', values['at-once']));
  }
  if (verb === 'soak' && only !== undefined) {
    const alarms = await soak(only, setup, seconds('3600'));
    print([...alarms, `${only.name}: ${alarms.length} findings of level now or soon`].join('\n'));
    return alarms.length === 0 ? 0 : 1;
  }
  if (verb === 'recipes') return (await soakRecipes(setup, seconds('900'), print)) ? 0 : 1;
  if (verb === 'memory')
    return (await soakMemory(values.server, Math.ceil(seconds('7200') / 60), print)) ? 0 : 1;
  print(HELP);
  return values.help ? 0 : 2;
}

// On exit, also at Ctrl-C, the harness kills the servers first.
process.on('exit', removeWorkDirectories);
process.exit(
  await main().catch((error: Error) => {
    print(error.message);
    return 2;
  }),
);
