import { plain } from '@vivarium/base';
import type { AlertView } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { messageFor } from '../../../src/health/alerts/message-forms.ts';
import { type AlertChange, Notifier, REPEAT_MS } from '../../../src/health/alerts/notifier.ts';
import { CheckRunner } from '../../../src/health/engine/checks.ts';
import type { Collector, Reading } from '../../../src/health/engine/collector.ts';
import { memberPauses } from '../../../src/health/rules/members/member-pauses.ts';
import { answersOf, member, metricsOf } from '../rule-bench.ts';
import { type Moment, Scene, staged } from '../scene.ts';

const SENDER = { ensemble: 'prod', title: 'Payments', pageUrl: 'http://127.0.0.1:8080' };

/** Steps every 10 seconds for two minutes. */
function evaluate(notifier: Notifier, scene: Scene, fromMs: number, moment: Moment): AlertChange[] {
  return Array.from({ length: 13 }, (_, step) => scene.at(fromMs + step * 10_000, moment)).flatMap(
    ({ results, view }) => notifier.step(results, view),
  );
}

const restarted = ({ firing }: Notifier): Notifier => new Notifier(JSON.parse(JSON.stringify(firing)));

describe('a restored alert', () => {
  const blocked = { code: 'blocked', about: 'cons', reason: plain('Blocked.') };
  const fired = (moment: Moment): Notifier => {
    const notifier = new Notifier();
    expect(evaluate(notifier, Scene.of('a'), 0, moment)).toHaveLength(1);
    return restarted(notifier);
  };

  it('ends although its rule has a gap that it had before the restart', () => {
    const gaps = { a: [blocked] };
    const notifier = fired({ findings: [staged('a', 1)], gaps });
    expect(evaluate(notifier, Scene.of('a'), 200_000, { gaps })).toMatchObject([
      { alert: { endedMs: 200_000 } },
    ]);
  });

  it.each([
    ['stays away', {}, 130_000],
    ['returns', { findings: [staged('a', 1)] }, 200_000],
  ])('is dated to the end of a finding that %s, also across a gap', (_, later, endedMs) => {
    const [notifier, scene] = [new Notifier(), Scene.of('a')];
    evaluate(notifier, scene, 0, { findings: [staged('a', 1)] });
    for (const [at, moment] of [{}, later, { gaps: { a: [blocked] } }].entries()) {
      const { results, view } = scene.at(130_000 + 10_000 * at, moment);
      expect(notifier.step(results, view)).toEqual([]);
    }
    expect(evaluate(restarted(notifier), Scene.of('a'), 200_000, {})).toMatchObject([{ alert: { endedMs } }]);
  });

  it('keeps firing while a new gap hides its subject', () => {
    const notifier = fired({ findings: [staged('a', 1)] });
    expect(evaluate(notifier, Scene.of('a'), 200_000, { gaps: { a: [blocked] } })).toEqual([]);
    expect(notifier.firing).toHaveLength(1);
  });

  it('sends no reminder if it is muted, and stays among the alerts that are renewed', () => {
    const findings = [staged('a', 1, { pendingMs: 30_000 })];
    const notifier = fired({ findings });
    const scene = Scene.of('a');
    expect(evaluate(notifier, scene, 2 * REPEAT_MS, { findings, muted: ['a zk-1'] })).toEqual([]);
    expect(notifier.firing).toMatchObject([{ alert: { rule: 'a', endedMs: null } }]);
    expect(evaluate(notifier, scene, 2 * REPEAT_MS + 130_000, { findings })).toMatchObject([
      { isRepeat: true },
    ]);
  });
});

it.each([
  ['before a restart', (notifier: Notifier) => notifier],
  ['after a restart', restarted],
])('ends the alert about pauses of a member that has no pause monitor, %s', (_, next) => {
  const run = (notifier: Notifier, fromMs: number, waits: readonly number[]): AlertChange[] => {
    const rules = new CheckRunner([{ rule: memberPauses, limit: 8, alertAfterMs: 0 }]);
    const polls = waits.map((waitedMs) => ({ atMs: fromMs, waitedMs, status: { outstanding: 0 } }));
    const facts: Record<string, unknown> = {
      srvr: [{ member: member(1), polls }],
      mntr: [answersOf(1, { 0: metricsOf({ cnt_jvm_pause_time_ms: 0 }) })],
    };
    const latest = <T>({ name }: Collector<T>): Reading<T> => ({ value: facts[name] as T });
    return [fromMs, fromMs + 60_000].flatMap((checkedAtMs) =>
      notifier.step(rules.step(latest, checkedAtMs), { findings: [], checkedAtMs }),
    );
  };
  const notifier = new Notifier();
  expect(run(notifier, 0, [5, 25_000, 5])).toMatchObject([{ alert: { about: 'zk-1', endedMs: null } }]);
  expect(run(next(notifier), 200_000, [5, 5])).toMatchObject([{ alert: { endedMs: 200_000 } }]);
});

it('renews and then resolves every label set that Alertmanager has received, also over a restart', () => {
  const labelsOf = (alert: AlertView): string[] =>
    (messageFor({ kind: 'alertmanager' }, alert, SENDER, 0) as { labels: Record<string, string> }[])
      .map(({ labels }) => `${labels.severity} ${labels.spread ?? ''}`.trim())
      .sort();
  const at = (level: 'now' | 'soon', ...units: string[]) => ({
    findings: [staged('a', 1, { level, units })],
  });
  const moments = [at('soon', 'x'), at('soon', 'x', 'y'), at('now', 'x', 'y'), at('now', 'x', 'y', 'z')];
  const received = new Set<string>();
  let notifier = new Notifier();
  for (const [index, moment] of moments.entries()) {
    for (const { alert } of evaluate(notifier, Scene.of('a'), index * 130_000, moment))
      for (const labels of labelsOf(alert)) received.add(labels);
    notifier = restarted(notifier);
    expect(labelsOf(notifier.firing[0]!.alert)).toEqual([...received].sort());
  }
  expect([...received]).toEqual(['warning', 'warning 1', 'critical', 'critical 1', 'critical 2']);
  const [end] = evaluate(notifier, Scene.of('a'), 600_000, {});
  expect([end!.alert.endedMs, labelsOf(end!.alert)]).toEqual([600_000, [...received].sort()]);
});
