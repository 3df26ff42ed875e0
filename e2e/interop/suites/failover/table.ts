import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SuiteReport } from '../../report.ts';
import { type Cell, gradeCell, logOf } from './cell.ts';
import { Cluster } from './cluster.ts';
import { EVENTS, type Step } from './events.ts';
import { isChosen } from './pace.ts';
import type { SetUp } from './set-ups.ts';
import { Watcher } from './watcher.ts';
import { WAYS } from './ways.ts';

/** Set-ups that run at once. They wait most of the time. */
const LANES = Number(process.env.VIVARIUM_LANES ?? 4);
export const LOGS = join(import.meta.dirname, '../../../../test-results/cells');

const nameOf = (setUp: SetUp, way: string, event: string): string => `${setUp.name}, ${way}: ${event}`;

/** One ensemble, on which cells are run one after the other. */
export interface Row {
  readonly name: string;
  run(): AsyncIterable<Cell>;
}

/** Returns a row for each set-up, as far as `VIVARIUM_SET_UP` chooses its cells. */
export function tableRows(setUps: readonly SetUp[]): Row[] {
  return setUps
    .flatMap(chosenPart)
    .map((setUp) => ({ name: [setUp.name, ...setUp.ways].join(', '), run: () => cellsOf(setUp) }));
}

/** Grades the cells of these rows and prints them. Fails for any false statement, and for too many unknowns. */
export async function runRows(
  report: SuiteReport,
  given: readonly Row[],
  unknownsMax: number,
): Promise<void> {
  const rows = given.map((row) => ({ ...row, cells: [] as Cell[] }));
  const waiting = rows.values();
  const lane = async (): Promise<void> => {
    for (const { name, run, cells } of waiting)
      await report.check(`${name}: all events take place`, async () => {
        for await (const cell of run()) {
          cells.push(cell);
          report.note([`${cell.name}: ${cell.grade}`, ...cell.reasons].join('\n    '));
        }
      });
  };
  await Promise.all(Array.from({ length: LANES }, lane));

  const cells = rows.flatMap((row) => row.cells);
  const graded = (grade: Cell['grade']): Cell[] => cells.filter((cell) => cell.grade === grade);
  const [right, unknown, untrue] = [graded('right'), graded('needless unknown'), graded('false')];
  report.note('| Cell | Grade | Reason |\n|---|---|---|');
  for (const { name, grade, reasons } of cells) report.note(`| ${name} | ${grade} | ${reasons.join('; ')} |`);
  report.note(
    `${right.length} right, ${unknown.length} with a needless unknown, ${untrue.length} false; logs in ${LOGS}`,
  );
  for (const { name, reasons } of [...untrue, ...(unknown.length > unknownsMax ? unknown : [])])
    report.fail(name, reasons.join('\n'));
}

/** Returns the part of a set-up whose cells match the pattern in `VIVARIUM_SET_UP`. */
function chosenPart(setUp: SetUp): SetUp[] {
  const ways = setUp.ways.filter((way) => setUp.events.some((event) => isChosen(nameOf(setUp, way, event))));
  const events = setUp.events.filter((event) => ways.some((way) => isChosen(nameOf(setUp, way, event))));
  return ways.length === 0 ? [] : [{ ...setUp, ways, events }];
}

async function* cellsOf(setUp: SetUp): AsyncIterable<Cell> {
  const cluster = await Cluster.start(setUp);
  const watchers: Watcher[] = [];
  const take = async (step: Step): Promise<void> => {
    const { act, cutOff = [] } = step;
    await act?.();
    for (const watcher of watchers) await watcher.route(cutOff);
    await cluster.untilSettled();
    await Promise.all(watchers.map((watcher) => watcher.watch(step)));
  };
  try {
    await cluster.untilSettled();
    for (const way of setUp.ways) watchers.push(new Watcher(way, await WAYS[way](cluster), cluster));
    for (const watcher of watchers) await watcher.start();
    if (setUp.events[0] !== 'rest') await take({});
    for (const event of setUp.events) {
      for (const step of EVENTS[event](cluster, watchers)) await take(step);
      for (const watcher of watchers) {
        const [name, evidence] = [nameOf(setUp, watcher.way, event), await watcher.collect()];
        mkdirSync(LOGS, { recursive: true });
        writeFileSync(join(LOGS, `${name.replace(/[^\w.]+/g, '-')}.log`), logOf(evidence));
        yield gradeCell(name, evidence);
      }
    }
  } finally {
    for (const watcher of watchers) await watcher.end();
    await cluster.set.end();
  }
}
