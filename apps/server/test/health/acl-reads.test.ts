import { OPEN_ACL } from '@vivarium/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { type EngineOptions, HealthEngine } from '../../src/health/engine/engine.ts';
import { openAcls } from '../../src/health/rules/tree/open-acls.ts';
import { TreeIndex } from '../../src/tree/index/tree-index.ts';
import type { TreeReader } from '../../src/tree/tree-reader.ts';

const NAMES = ['a', 'b', 'c'];
const setting = (alertsAdvice: boolean) => ({ rule: openAcls, limit: null, alertAfterMs: 0, alertsAdvice });

/** Returns an engine with nobody watching, once it has walked the tree. */
async function atRest({ alerts = false, checkUpMs = undefined as number | undefined } = {}) {
  const statOf = (path: string) => ({
    czxid: 1,
    dataLength: 0,
    numChildren: path === '/' ? NAMES.length : 0,
  });
  const acl = vi.fn(async (path: string) => ({ stat: statOf(path), acl: OPEN_ACL }));
  const tree = {
    acl,
    stat: async (path: string) => statOf(path),
    children: async (path: string) => ({ stat: statOf(path), children: [...NAMES] }),
  } as unknown as TreeReader;
  const clock = { nowMs: 0 };
  const wallMs = () => clock.nowMs;
  const viewModel = { current: { verdict: { kind: 'led' } }, view: () => ({ members: [] }) };
  const noteSize = vi.fn();
  const engine = new HealthEngine({
    settings: [setting(alerts)],
    deps: {
      source: {
        status: { viewModel, subscribe: () => () => undefined },
        sessions: { fourLetter: { whitelist: () => ({ line: '' }) } },
      },
      index: new TreeIndex({ tree, wallMs, readsFromMemory: () => false }),
      recipes: { noteSize },
      demo: { view: () => ({ actors: [] }) },
    },
    hub: { publish() {}, isOutlineSeen: () => false },
    mutes: { active: [], of: () => null },
    wallMs,
    checkUpMs,
  } as unknown as EngineOptions);
  onTestFinished(() => engine.close());
  clock.nowMs = 31_000;
  engine.refresh();
  await vi.waitFor(() => expect(noteSize).toHaveBeenCalled());
  const found = () => engine.evaluate().findings.map(({ id }) => id);
  return { engine, acl, found };
}

it('reads no ACL while nothing needs one, and does not count the check as passed', async () => {
  const { engine, acl } = await atRest();
  expect(engine.evaluate()).toMatchObject({ findings: [], passed: [], figures: { openZnodes: null } });
  expect(acl).not.toHaveBeenCalled();
});

it.each([{ alerts: true }, { checkUpMs: 1_000 }])(
  'reads every ACL in the first walk with %o',
  async (options) => {
    const { acl, found } = await atRest(options);
    expect(found()).toEqual(['open-acls /']);
    expect(acl).toHaveBeenCalledTimes(1 + NAMES.length);
  },
);

it.each(['watch', 'list'] as const)(
  'shows the check as pending after %s, until the ACLs are read',
  async (method) => {
    const { engine, found } = await atRest();
    expect(engine[method]().unchecked).toMatchObject([{ rule: 'open-acls', isPending: true }]);
    await expect.poll(found).toEqual(['open-acls /']);
  },
);

it.each(['report', 'checkNow'] as const)('%s waits for the ACLs', async (method) => {
  const { engine } = await atRest();
  expect((await engine[method]()).findings).toMatchObject([{ id: 'open-acls /' }]);
});

it('reads the ACLs as soon as an alert on them is configured', async () => {
  const { engine, found } = await atRest();
  engine.reconfigure([setting(true)]);
  engine.refresh();
  await expect.poll(found).toEqual(['open-acls /']);
});
