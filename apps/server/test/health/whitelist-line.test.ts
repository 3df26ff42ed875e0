import { plain } from '@vivarium/base';
import { expect, it, onTestFinished } from 'vitest';
import type { Collector } from '../../src/health/engine/collector.ts';
import { type EngineOptions, HealthEngine } from '../../src/health/engine/engine.ts';
import { defineRule } from '../../src/health/engine/rule.ts';
import { blockedCommandGap } from '../../src/health/facts/command.ts';
import { member, settingOf } from './rule-bench.ts';

it('suggests the current whitelist, even if no reading has changed', () => {
  let line = '4lw.commands.whitelist=srvr, mntr';
  const fourLetter = { probeWhitelist() {}, lineFor: () => line, whitelist: () => ({ line }) };
  const fact: Collector<number> = {
    name: 'mntr',
    cost: 'none',
    open: ({ source }) => ({
      everyMs: 0,
      read: ({ pace }) => ({
        gaps: blockedCommandGap('mntr', [member(1)], source.sessions.fourLetter, pace),
      }),
    }),
  };
  const rule = defineRule({
    id: 'rule',
    area: null,
    level: 'now',
    title: plain('Title'),
    when: '',
    needs: { fact },
    check: () => ({}),
  });
  const viewModel = { current: { verdict: { kind: 'led' } }, view: () => ({ members: [] }) };
  const engine = new HealthEngine({
    settings: [settingOf(rule)],
    deps: { source: { status: { viewModel, subscribe: () => () => undefined }, sessions: { fourLetter } } },
    hub: { publish() {}, isOutlineSeen: () => false },
    mutes: { active: [] },
    wallMs: () => 0,
  } as unknown as EngineOptions);
  onTestFinished(() => engine.close());

  expect(engine.watch().unchecked).toMatchObject([{ setting: line }]);
  line = '4lw.commands.whitelist=srvr, stat, mntr';
  expect(engine.watch().unchecked).toMatchObject([{ setting: line }]);
});
