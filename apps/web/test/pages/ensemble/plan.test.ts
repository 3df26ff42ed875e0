import { describe, expect, it } from 'vitest';
import { changeOf } from '../../../src/pages/ensemble/change/change-form.tsx';
import { marginOf, planOf, readConfiguration, votersAfter } from '../../../src/pages/ensemble/change/plan.ts';
import type { EnsembleSearch } from '../../../src/shared/url/page-search.ts';

const THREE = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888:participant;0.0.0.0:2181`);
const OBSERVER = 'server.9=zk9:2888:3888:observer;0.0.0.0:2181';
const configured = (...lines: readonly string[]) =>
  readConfiguration({ config: [...lines, 'version=100000000'].join('\n') });
const next = { id: 4, at: 'zk4:2888:3888', client: '2181' };
const NEW = 'server.4=zk4:2888:3888';
const ALL = new Set([1, 2, 3, 9]);
const doneIn = (old: number, ...lines: readonly string[]) =>
  planOf(configured(...lines), { old, next }, ALL).flatMap(({ kind, isDone }) => (isDone ? [kind] : []));

describe('the plan of a change of the members', () => {
  it('reads server lines with and without a role, a client port, and brackets', () => {
    const { version, isWeighted, servers } = configured(
      'server.1=[::1]:2888:3888;[::1]:2181',
      'server.2=b:1:2:observer',
    );
    expect([version, isWeighted]).toEqual(['100000000', false]);
    expect(servers).toEqual([
      { id: 1, at: '[::1]:2888:3888', isVoter: true, client: '[::1]:2181' },
      { id: 2, at: 'b:1:2', isVoter: false, client: null },
    ]);
    expect(configured(...THREE, 'group.1=1:2:3').isWeighted).toBe(true);
  });

  it('replaces a voter with one change, after the new server has copied the data', () => {
    const steps = planOf(configured(...THREE), { old: 3, next }, ALL);
    expect(steps.map((each) => [each.kind, each.joining, each.leaving, each.during, each.after])).toEqual([
      ['start', null, null, 1, 1],
      ['join', `${NEW}:observer;2181`, null, 1, 1],
      ['vote', `${NEW}:participant;2181`, '3', 1, 1],
      ['stop', null, null, 1, 1],
    ]);
  });

  it('replaces a failed voter while the others keep the quorum', () => {
    const steps = planOf(configured(...THREE), { old: 3, next }, new Set([1, 2]));
    expect(steps.map(({ during, after }) => [during, after])).toEqual([
      [0, 0],
      [0, 0],
      [0, 1],
      [1, 1],
    ]);
  });

  it.each<[EnsembleSearch, string[], number]>([
    [{ change: 'promote', id: '9' }, ['vote server.9=zk9:2888:3888:participant;0.0.0.0:2181'], 4],
    [{ change: 'demote', id: '3' }, ['observe server.3=zk3:2888:3888:observer;0.0.0.0:2181'], 2],
    [{ change: 'demote', id: '9' }, [], 3],
    [{ change: 'promote', id: '3' }, [], 3],
    [{ change: 'add', id: '9', role: 'observer' }, [], 3],
    [
      { change: 'add', id: '4', server: 'zk4:2888:3888:observer', client: '2181' },
      ['start null', `join ${NEW}:observer;2181`],
      3,
    ],
  ])('gives a member the role that the form %j asks for', (form, remaining, voters) => {
    const configuration = configured(...THREE, OBSERVER);
    const steps = planOf(configuration, changeOf(form, configuration)!, ALL);
    expect(steps.flatMap(({ kind, joining, isDone }) => (isDone ? [] : `${kind} ${joining}`))).toEqual(
      remaining,
    );
    expect(steps.at(-1)?.voters).toBe(voters);
  });

  it.each<[EnsembleSearch, string]>([
    [{ change: 'demote', id: '8' }, 'server.8=b:1:2:observer;2182'],
    [{ change: 'promote', id: '9' }, 'server.9=c:1:2:participant;2182'],
    [{ change: 'add', id: '9' }, 'server.9=c:1:2:participant;2182'],
    [{ change: 'replace', old: '1', id: '9' }, 'server.9=c:1:2:participant;2182'],
  ])('asks for a client port that the server line lacks, for %j', (form, line) => {
    const configuration = configured(...THREE, 'server.8=b:1:2', 'server.9=c:1:2:observer');
    expect(changeOf(form, configuration)).toBeNull();
    const steps = planOf(configuration, changeOf({ ...form, client: '2182' }, configuration)!, ALL);
    expect(steps.find(({ isDone }) => !isDone)?.joining).toBe(line);
  });

  it('replaces an observer with an observer', () => {
    const steps = planOf(configured(...THREE, OBSERVER), { old: 9, next }, ALL);
    expect(steps.map(({ kind, leaving }) => [kind, leaving])).toEqual([
      ['start', null],
      ['join', null],
      ['leave', '9'],
      ['stop', null],
    ]);
    expect(doneIn(9, ...THREE, `${NEW}:observer;2181`)).toEqual(['start', 'join', 'leave']);
  });

  it('resumes at the step that matches the current configuration', () => {
    expect(doneIn(3, ...THREE)).toEqual([]);
    expect(doneIn(3, ...THREE, `${NEW}:observer;2181`)).toEqual(['start', 'join']);
    expect(doneIn(3, ...THREE.slice(0, 2), `${NEW}:participant;2181`)).toEqual(['start', 'join', 'vote']);
  });

  it('counts the voters after the change, and the failures that they survive', () => {
    const { servers } = configured(...THREE, OBSERVER);
    expect(votersAfter(servers, { old: null, next })).toEqual([1, 2, 3, 4]);
    expect(votersAfter(servers, { old: 9, next: null })).toEqual([1, 2, 3]);
    expect(marginOf([1, 2, 3], ALL)).toBe(1);
    expect(marginOf([1, 2, 3, 4], ALL)).toBe(0);
    const [leave] = planOf(configured(...THREE), { old: 2, next: null }, new Set([1, 2]));
    expect([leave?.kind, leave?.during]).toEqual(['leave', -1]);
  });
});
