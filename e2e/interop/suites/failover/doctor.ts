import { expect } from '@playwright/test';
import type { Pod } from '../../../harness/stateful-set.ts';
import type { Watcher } from './watcher.ts';

/** Expects `vivarium doctor` to raise an alarm about the missing pod, if there is one, and about no other member. */
export async function checkDoctor(watcher: Watcher, missing: Pod | null): Promise<void> {
  if (missing !== null && !watcher.link.visible.includes(missing)) return;
  const { code, stdout } = await watcher.run('doctor', '--json', '--for', '15s');
  const { findings, state } = JSON.parse(stdout) as {
    state: string;
    findings: { rule: string; level: string }[];
  };
  const alarms = findings.filter(
    ({ rule, level }) => ABSENCE.test(rule) && (level === 'now' || level === 'soon'),
  );
  expect(alarms.map((each) => JSON.stringify(each))).toEqual(
    missing === null ? [] : [expect.stringContaining(missing.name)],
  );
  // On a busy machine, a late answer can leave a suspicion open.
  const calm = state === 'checking' ? [3] : [0, 1];
  expect(missing === null ? calm : [1, 2], JSON.stringify(findings)).toContain(code);
}

/** Rules about absent members. Others, such as that of a slow disk, may rightly fire on a busy machine. */
const ABSENCE = /^(member-silent|not-serving|no-leader)$/;
