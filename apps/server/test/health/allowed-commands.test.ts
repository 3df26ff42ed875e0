import { expect, it } from 'vitest';
import type { CollectorDeps } from '../../src/health/engine/collector.ts';
import { FactStore } from '../../src/health/engine/fact-store.ts';
import { dirs, hash } from '../../src/health/facts/commands.ts';
import { member, statusOf } from './rule-bench.ts';

it.each([dirs, hash])(
  'asks for $name again as soon as another command shows a new whitelist',
  async (collector) => {
    const server = { isBlocked: true, requests: 0 };
    const fourLetter = {
      probeWhitelist: () => undefined,
      lineFor: () => '4lw.commands.whitelist=*',
      isBlocked: () => server.isBlocked,
      async askAll() {
        server.requests += 1;
        return server.isBlocked
          ? { replies: [], blind: [{ member: 1, line: '4lw.commands.whitelist=*' }] }
          : { replies: [{ member: 1, list: new Map(), atMs: nowMs }], blind: [] };
      },
    };
    const status = { viewModel: { view: () => statusOf([member(1)]) } };
    const deps = { source: { status, sessions: { fourLetter } } } as unknown as CollectorDeps;
    let nowMs = 0;
    const facts = new FactStore([collector], deps, () => nowMs);
    const runFor = async (seconds: number) => {
      for (const endMs = nowMs + seconds * 1_000; nowMs < endMs; nowMs += 1_000)
        await facts.readDue('watched');
    };
    await runFor(20);
    server.isBlocked = false;
    await runFor(20);
    expect([server.requests, facts.latest<unknown>(collector).gaps]).toEqual([2, []]);
  },
);
