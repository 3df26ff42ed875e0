import type { MemberView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import type { Goal } from '../../../src/health/fixes/goal.ts';
import { plan } from '../../../src/health/fixes/planner.ts';
import { member } from '../rule-bench.ts';

const STOPPED = { state: 'down', reason: { code: 'nothingListens' } } as Partial<MemberView>;

it.each(['agree', 'persist'] as const)(
  'postpones no restart for a stopped observer that should %s',
  (kind) => {
    const restartsBeside = (other: MemberView): boolean => {
      const change: Goal = { kind: 'change', members: [member(2)], edits: [] };
      const members = [member(1), member(2), member(3), other];
      const steps = plan(change, { members, confs: [], goals: [change, { kind, members: [other] }] });
      return steps.some(({ action }) => action.kind === 'restart');
    };
    expect(restartsBeside(member(4, { ...STOPPED, role: 'observer' }))).toBe(true);
    expect(restartsBeside(member(4, { role: 'observer' }))).toBe(false);
    expect(restartsBeside(member(4, STOPPED))).toBe(false);
  },
);
