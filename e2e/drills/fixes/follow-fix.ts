import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { drillNamed } from '../catalog.ts';
import {
  askDoctor,
  type DoctorFinding,
  type DoctorReport,
  type DoctorStep,
  describeFinding,
  isAlarm,
} from '../doctor.ts';
import { SEQUENTIAL } from '../drill-client.ts';
import { followSteps, maxBufferOf, untilServing } from '../follow-steps.ts';
import type { Scene, Setup } from '../scene.ts';
import { withDrill } from '../with-drill.ts';
import type { FixDrill } from './fix-drill.ts';
import { expectLogged, expectWrites, startWriters, stopClients } from './writes.ts';

const SECONDS = 6;
/** Runs of `doctor` in which an incident may develop, or its traces may fade. */
const ROUNDS = 4;
const PLANS_MAX = 5;
/** Rules that rightly report a busy machine, the restarts of a fix, or the clients that these have dropped. */
const TOLERATED = [
  ...['slow-disk', 'slow-requests', 'member-pauses', 'outstanding', 'leader-changes', 'repeated-elections'],
  ...['session-expired', 'silent-session', 'stale-owner', 'reconnect-loop'],
];

/**
 * Stages an incident, carries out the steps in the JSON of `doctor`, and checks that the finding is gone, the ensemble
 * is healthy and no acknowledged write is lost. Returns a summary; rejects otherwise.
 */
export function followFix(fix: FixDrill, setup: Setup, note: (line: string) => void): Promise<string> {
  const { name, rule, drill, about = /./, seconds = SECONDS } = fix;
  const incident = typeof drill === 'string' ? drillNamed(drill) : { ...drill, name };
  return withDrill(incident, setup, async ({ scene, connection, logFlags, strike }) => {
    startWriters(
      scene,
      fix.writersAt?.map((id) => scene.member(id)),
    );
    await strike?.();
    const isOwn = (finding: DoctorFinding): boolean => finding.rule === rule && about.test(finding.text);
    const ask = async (what: string, holds: (report: DoctorReport) => boolean): Promise<DoctorReport> => {
      for (let round = 1; ; round += 1) {
        const report = await askDoctor([...connection, ...logFlags], seconds);
        if (holds(report)) return report;
        const listed = report.findings.map((each) => `${describeFinding(each)} Fix: ${each.fix}`);
        assert.ok(round < ROUNDS, [`doctor does not report ${what}:`, ...listed].join('\n'));
      }
    };
    const tolerated = [...TOLERATED, ...(fix.lingering ?? [])];
    const isLeft = (each: DoctorFinding): boolean =>
      isOwn(each) || (isAlarm(each) && !tolerated.includes(each.rule));
    // Advice counts only if it is the drill's own: the folders of all drills may lie in /tmp.
    const isDue = (each: DoctorFinding): boolean => (fix.isStaged ? isLeft(each) : isOwn(each));
    const stepsIn = ({ findings }: DoctorReport) =>
      findings.find((each) => isDue(each) && isReady(each.steps ?? []))?.steps;
    const isHealthy = ({ findings }: DoctorReport): boolean => !findings.some(isLeft);

    let steps = stepsIn(
      await ask(`${rule ?? 'a finding'} with steps`, (report) => stepsIn(report) !== undefined),
    );
    const lengths: number[] = [];
    while (steps !== undefined) {
      assert.ok(lengths.push(steps.length) <= PLANS_MAX, 'the plans do not end');
      for (const [at, { text, command = '' }] of steps.entries()) note(`${at + 1}. ${text}  ${command}`);
      if (!(await followPlan(scene, steps, fix)))
        return `stopped at "vivarium open"; all ${await expectLogged(scene)} acknowledged writes are in the files`;
      const hasMore = (report: DoctorReport): boolean =>
        fix.isStaged === true && stepsIn(report) !== undefined;
      steps = stepsIn(await ask('a healthy ensemble', (report) => isHealthy(report) || hasMore(report)));
    }
    await expectOneEnsemble(scene);
    await fix.verify?.(scene);
    return `${lengths.join(' + ')} steps; all ${await expectWrites(scene)} acknowledged writes are served`;
  });
}

const opensFiles = ({ command }: DoctorStep): boolean => command?.startsWith('vivarium open') === true;

/** Whether steps can be followed, and do not send the operator to another finding first. */
function isReady(steps: readonly DoctorStep[]): boolean {
  return steps.length > 0 && !steps.some(({ text }) => text.startsWith('This has to wait'));
}

/** Resolves to false if the plan rightly ends at the members' files. */
async function followPlan(scene: Scene, steps: readonly DoctorStep[], fix: FixDrill): Promise<boolean> {
  if (fix.mayStop && steps.every(opensFiles)) return false;
  expectSavedFirst(steps);
  // Each plan asks for an empty folder to work in.
  for (const name of ['saved', 'restored', ...scene.members.map(({ id }) => `copy-${id}`)])
    rmSync(join(scene.dir, name), { recursive: true, force: true });
  const limits = scene.members.map(maxBufferOf);
  const tasks = { stopClients, startClients: () => startWriters(scene), ...fix.tasks };
  for (const step of steps)
    try {
      await followSteps(scene, [step], { ...fix, tasks });
    } catch (error) {
      if (fix.mayStop && step.check?.includes('vivarium open')) return false;
      throw error;
    }
  assert.ok(
    scene.members.every((member, at) => maxBufferOf(member) >= (limits[at] ?? 0)),
    'a limit was lowered',
  );
  return true;
}

function expectSavedFirst(steps: readonly DoctorStep[]): void {
  const lossy = steps.findIndex(({ isLossy }) => isLossy);
  const isSaved = steps.slice(0, lossy).some(({ action }) => action.kind === 'export');
  assert.ok(lossy < 0 || isSaved, 'a step can lose data, but none before it saves them');
}

/** All members serve under one leader, and each accepts a write. */
async function expectOneEnsemble(scene: Scene): Promise<void> {
  await untilServing(scene, scene.members);
  const modes = await Promise.all(scene.members.map((member) => member.mode()));
  const heads = modes.filter((mode) => mode === 'leader' || mode === 'standalone');
  assert.deepEqual(heads, [scene.members.length > 1 ? 'leader' : 'standalone']);
  for (const member of scene.members) {
    const client = scene.client(220 + member.id, { members: [member] });
    const write = (): Promise<string> =>
      client.create(`/after-${member.id}-`, '', SEQUENTIAL).catch(() => '');
    await scene.until(`member ${member.id} accepts a write`, write);
    await client.closeSession().catch(() => undefined);
  }
}
