import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Browser } from '@playwright/test';
import { Random } from '../../../../../packages/engine/test/fuzz/random.ts';
import { newPage } from '../../../../harness/page.ts';
import { until } from '../../../../harness/until.ts';
import type { Vivarium } from '../../../../harness/vivarium-up.ts';
import { freshDirectory } from '../../../../harness/work-directory.ts';
import type { Cell } from '../cell.ts';
import { Cluster } from '../cluster.ts';
import { upOver } from '../dashboard.ts';
import { isChosen, SEED } from '../pace.ts';
import { LOGS, type Row } from '../table.ts';
import { acceptsWrites, describeTruth, isServing, leads, type Truth } from '../truth.ts';
import { WAYS } from '../ways.ts';
import type { Witnessed } from '../witnessed.ts';
import { type Case, endsProcess, readAftermath, readPresent, readRecord } from './expectations.ts';
import { readLeaders } from './lanes.ts';
import { INCIDENTS, type Incident, SCENES, type Scene } from './scenes.ts';
import { SCRIPTED_SCENES, type ScriptedScene } from './scripts.ts';
import { says, Visitor } from './visitor.ts';

/** The rest before a fault is between this and twice this time, so that faults meet the polls at any phase. */
const REST_MS = 4_000;

const cellName = (scene: Scene | ScriptedScene, incident: string): string =>
  `sentences, ${scene.name}: ${incident}`;

export function hasChosenSentences(): boolean {
  return (
    SCRIPTED_SCENES.some((scene) => chosenScripts(scene).length > 0) ||
    SCENES.some((scene) => scene.incidents.some((each) => isChosen(cellName(scene, each))))
  );
}

/** Returns the rows whose cells are graded by the sentences in a browser, as far as `VIVARIUM_SET_UP` chooses them. */
export function sentenceRows(browser: Browser): Row[] {
  const scripted = SCRIPTED_SCENES.filter((scene) => chosenScripts(scene).length > 0).map((scene) => ({
    name: scene.name,
    run: () => scriptedCells(scene, browser, new Random(SEED)),
  }));
  const plain = SCENES.flatMap((scene, at) => {
    const random = new Random(SEED * SCENES.length + at);
    const incidents = shuffled(scene.incidents, random).filter((each) => isChosen(cellName(scene, each)));
    return incidents.length === 0
      ? []
      : { name: scene.name, run: () => cellsOf({ ...scene, incidents }, browser, random) };
  });
  return [...plain, ...scripted];
}

function chosenScripts(scene: ScriptedScene) {
  return Object.entries(scene.scripts).filter(([name]) => isChosen(cellName(scene, name)));
}

async function* scriptedCells(scene: ScriptedScene, browser: Browser, random: Random): AsyncIterable<Cell> {
  const members = await Cluster.start(scene.deployment);
  const page = await newPage(browser, { viewport: { width: 1366, height: 650 } });
  try {
    await until('all members serve', () => members.truth.members.every(isServing));
    const link = await WAYS[scene.way](members);
    for (const [name, script] of shuffled(chosenScripts(scene), random)) {
      const visitor = new Visitor(page);
      const started: Vivarium[] = [];
      const startDashboard = async (verdict: RegExp): Promise<Vivarium> => {
        const { vivarium } = await upOver(link, freshDirectory('dashboard'), []);
        started.push(vivarium);
        await vivarium.open(page, '/c/local/failover');
        await page.getByTestId('verdict').filter({ hasText: verdict }).waitFor();
        await delay(REST_MS + random.below(REST_MS));
        return vivarium;
      };
      await script({ members, link, visitor, startDashboard });
      await visitor.open('/failover');
      yield await concluded(cellName(scene, name), visitor);
      for (const vivarium of started) await vivarium.stop();
    }
  } finally {
    await page.close();
    await members.end();
  }
}

function shuffled<T>(items: readonly T[], random: Random): T[] {
  const left = [...items];
  return items.flatMap(() => left.splice(random.below(left.length), 1));
}

async function* cellsOf(scene: Scene, browser: Browser, random: Random): AsyncIterable<Cell> {
  const { members, link } = await scene.start();
  const page = await newPage(browser, { viewport: { width: 1366, height: 650 } });
  try {
    await members.untilSettled();
    await link.route([]);
    const { vivarium } = await upOver(link, freshDirectory('dashboard'), scene.flags ?? []);
    await vivarium.open(page, '/c/local/failover');
    await page
      .getByTestId('verdict')
      .filter({ hasText: /is the leader|· leader|Standalone/ })
      .waitFor();
    for (const name of scene.incidents) {
      const visitor = new Visitor(page);
      await stage(INCIDENTS[name], members, { visitor, link, nameOf: scene.nameOf }, random);
      yield await concluded(cellName(scene, name), visitor);
    }
  } finally {
    await page.close();
    await members.end();
    await link.host.remove();
  }
}

/** Returns the victims of each round of an incident. */
function roundsOf({ victims }: Incident, { members }: Truth, random: Random): number[][] {
  const all = shuffled(members, random);
  const sids = (...modes: string[]): number[] =>
    all.filter(({ answer }) => modes.length === 0 || modes.includes(answer)).map(({ sid }) => sid);
  const follower = sids('follower').slice(0, 1);
  return {
    leader: [sids('leader')],
    follower: [follower],
    'observer and follower': [[...sids('observer'), ...follower]],
    two: [sids('leader', 'follower').slice(0, 2)],
    all: [sids()],
    each: sids().map((sid) => [sid]),
  }[victims];
}

async function stage(
  incident: Incident,
  members: Witnessed,
  reader: Pick<Case, 'visitor' | 'link' | 'nameOf'>,
  random: Random,
): Promise<void> {
  const { how, forMs } = incident;
  for (const victims of roundsOf(incident, members.truth, random)) {
    await delay(REST_MS + random.below(REST_MS));
    const told = { ...reader, how, victims, sinceMs: Date.now() };
    // The address of a follower's container can vanish before its port refuses, and nobody is elected.
    const isEndHidden =
      members instanceof Cluster &&
      members.deployment.hasContainers === true &&
      !members.truth.members.some((each) => leads(each) && victims.includes(each.sid));
    if (!endsProcess(how)) reader.visitor.never.push('is down', 'reached from here');
    await strikeAndMend(told, members, forMs);
    await readAftermath(told, isEndHidden);
  }
}

async function strikeAndMend(told: Case, members: Witnessed, forMs: number | undefined): Promise<void> {
  const { visitor, link, how, victims, sinceMs } = told;
  const known = members.terms.length;
  const truths: Truth[] = [];
  const note = (): void => {
    truths.push(members.truth);
    visitor.note(`TRUTH ${describeTruth(members.truth)}`);
  };
  members.on('change', note);
  await Promise.all(victims.map((sid) => members.strike(sid, how)));
  const struckMs = Date.now();
  await link.route([]);
  if (forMs === undefined) await members.untilSettled().then(() => readPresent(told, members.truth));
  else await delay(forMs);
  await members.repair();
  await link.route([]);
  await members.untilSettled();
  members.off('change', note);
  await visitor.read(
    'top bar',
    visitor.page.getByTestId('verdict'),
    says('^(Quorum: )?(\\d) of \\2 voters|Standalone'),
  );

  const stopped = truths.findIndex((truth) => !acceptsWrites(truth));
  if (stopped < 0 || members.truth.members.length === 1) return;
  const term = members.terms.slice(known).at(-1);
  const endMs = term?.sinceMs ?? truths.slice(stopped).find(acceptsWrites)!.atMs;
  await readRecord(told, { minMs: endMs - struckMs, maxMs: endMs - sinceMs, winner: term?.leader ?? null });
}

/** Writes a cell's log and a picture of its lanes, and returns its grade. */
async function concluded(name: string, visitor: Visitor): Promise<Cell> {
  await readLeaders(visitor);
  const { flaws, log, page } = visitor;
  const file = join(LOGS, name.replace(/[^\w.]+/g, '-'));
  mkdirSync(LOGS, { recursive: true });
  writeFileSync(`${file}.log`, `${log.join('\n')}\n`);
  await page.screenshot({ path: `${file}.png` });
  const worst = flaws.find(({ grade }) => grade === 'false') ?? flaws[0];
  return { name, grade: worst?.grade ?? 'right', reasons: [...new Set(flaws.map(({ text }) => text))] };
}
