// @module-tag ci
import { sequenceCounterOf } from '@vivarium/base';
import { OPEN_ACL, ZooKeeper } from '@vivarium/client';
import type { AclView, JobView, NodeView, UploadResult } from '@vivarium/contract';
import { digestIdOf, isWithin, movedPath, parentOf } from '@vivarium/jute';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { seeds } from '../../../../../e2e/harness/runs.ts';
import type { Asker } from '../../asker.ts';
import { type MaskedTeam, startMaskedTeam } from '../../auth/access/masks/masked-team.ts';
import { seeded } from '../../seeded.ts';
import { LOGIN, OTHER_LOGIN } from './risky-writes.ts';

const JOBS = 8;
const guard = { reviewed: true };
const ours = { scheme: 'digest', id: digestIdOf(LOGIN), perms: 31 };
const theirs = { scheme: 'digest', id: digestIdOf(OTHER_LOGIN), perms: 31 };
const ACLS = { open: OPEN_ACL, restricted: [ours], unreadable: [theirs] };

interface Znode {
  readonly text: string;
  readonly acl: readonly AclView[];
  readonly counter: number;
}
type Tree = Map<string, Znode>;

let team: MaskedTeam;
/** Has both logins, and so reads everything. */
let owner: ZooKeeper;
const outcomes = new Set<string>();

beforeAll(async () => {
  team = await startMaskedTeam(
    { what: 'roleTaken', path: '/election', name: 'one', how: null },
    { login: LOGIN },
  );
  owner = new ZooKeeper(team.connect, {
    auth: [LOGIN, OTHER_LOGIN].map((auth) => ({ scheme: 'digest', auth })),
  });
});
afterAll(async () => {
  await owner.close();
  await team.close();
});

async function readTree(path: string, tree: Tree = new Map()): Promise<Tree> {
  await owner.sync('/');
  if ((await owner.exists(path)) === null) return tree;
  const [{ data, stat }, { acl }] = await Promise.all([owner.getData(path), owner.getACL(path)]);
  tree.set(path, { text: Buffer.from(data ?? []).toString(), acl, counter: sequenceCounterOf(stat) });
  for (const name of (await owner.getChildren(path)).children.sort()) await readTree(`${path}/${name}`, tree);
  return tree;
}

/** A value says from whom it must stay hidden: `restricted` from anonymous clients, and `masked` from viewers. */
class Run {
  readonly #draw: (below: number) => number;
  readonly #root: string;
  readonly #masks: string[] = [];
  /** Values that a job has been asked to make visible. */
  readonly #released = new Set<string>();
  #names = 0;
  /** The last job that can be undone, and the tree from before it. */
  #last: { readonly id: string; readonly before: Tree } | null = null;

  constructor(seed: number) {
    this.#draw = seeded(seed);
    this.#root = `/seed${seed}`;
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#draw(choices.length)] as T;
  }

  #newPath(parent: string): string {
    this.#names += 1;
    return `${parent}/n${this.#names}`;
  }

  async plant(): Promise<void> {
    const parents = [(await owner.create(this.#root, '')).path];
    for (let each = 0; each < 12; each += 1) {
      const path = this.#newPath(this.#pick(parents));
      const kind = this.#pick([
        'open',
        'open',
        'open',
        'restricted',
        'restricted',
        each > 8 ? 'unreadable' : 'open',
      ] as const);
      if (this.#draw(5) === 0) this.#masks.push(path);
      const isMasked = this.#masks.some((mask) => isWithin(path, mask));
      const text = [path, kind === 'open' ? '' : 'restricted', isMasked ? 'masked' : ''].join(' ');
      await owner.create(path, text, { acl: ACLS[kind] });
      parents.push(path);
      // Some parents have handed out numbers whose znodes are gone.
      for (let left = this.#draw(3) === 0 ? 1 + this.#draw(5) : 0; left > 0; left -= 1) {
        const item = await owner.create(`${path}/item-`, '', { mode: 'persistentSequential' });
        if (this.#draw(3) > 0) await owner.delete(item.path);
      }
    }
    team.mask(this.#masks);
  }

  /** Runs one job. If it reports success, checks that it has done all of its work. */
  async step(): Promise<void> {
    const asker = team.as(this.#pick(['admin', 'admin', 'editor']));
    const at = await team.now();
    const before = await readTree(this.#root);
    const paths = [...before.keys()].filter((each) => each !== this.#root && !each.includes('item-'));
    if (paths.length === 0) return;
    const path = this.#pick(paths);
    const target = this.#newPath(this.#pick([...before.keys()].filter((each) => !isWithin(each, path))));
    const source = await readTree(path);
    const kind = this.#pick(['copy', 'move', 'import', 'apply', 'create', 'restore', 'undo'] as const);
    const isOk = await {
      copy: () => this.#copy(asker, 'copy', path, target, before),
      move: () => this.#copy(asker, 'move', path, target, before),
      import: () => this.#import(asker, path, target),
      apply: () => this.#apply(asker, path, target),
      create: () => this.#create(asker, target, before),
      restore: () => this.#restore(asker, path, at),
      undo: () => this.#undo(asker),
    }[kind]();
    if (kind !== 'copy' && kind !== 'move') this.#last = null;
    outcomes.add(`${kind} ${isOk}`);
    if (!isOk || kind === 'create' || kind === 'undo') return;
    const keepsAcls = kind !== 'import' && kind !== 'apply';
    await expectWritten(source, path, kind === 'restore' ? path : target, {
      keepsAcls,
      hasTop: kind !== 'apply',
    });
    if (kind === 'move') expect(await owner.exists(path)).toBeNull();
  }

  async #copy(asker: Asker, kind: string, path: string, target: string, before: Tree): Promise<boolean> {
    // A destination is sometimes masked first, as the refusal advises.
    if (this.#draw(3) === 0) this.#masks.push(target);
    team.mask(this.#masks);
    const job = await succeeded(asker, '/api/bulk/copy', { kind, path, target, guard });
    this.#last = job && { id: job.id, before };
    return job !== null;
  }

  async #import(asker: Asker, path: string, target: string): Promise<boolean> {
    const exported = await succeeded(asker, '/api/transfer/export', { path });
    if (exported === null) return false;
    const file = await asker.get(`/api/jobs/file?id=${exported.id}`);
    return imported(asker, (await asker.upload(file.text)).json<UploadResult>().upload, target);
  }

  async #apply(asker: Asker, otherPath: string, path: string): Promise<boolean> {
    await owner.create(path, '');
    const compared = await succeeded(asker, '/api/transfer/compare', { path, otherPath });
    if (compared === null) return false;
    const paths = (await asker.items(compared.id)).flatMap((item) =>
      item.what === 'onlyOther' ? item.path : [],
    );
    const sent = await asker.post('/api/transfer/choose-differences', {
      id: compared.id,
      paths,
      withAcls: false,
    });
    if (sent.status !== 200) return false;
    return imported(asker, sent.json<UploadResult>().upload, sent.json<UploadResult>().root);
  }

  async #create(asker: Asker, path: string, before: Tree): Promise<boolean> {
    const { acl } = before.get(parentOf(path)) as Znode;
    const text = `${path} ${acl.some(({ scheme }) => scheme === 'world') ? '' : 'restricted'}`;
    const body = { path: `${path}/child`, parents: true, data: btoa(text), kind: 'persistent', guard };
    if ((await asker.post('/api/tree/create', body)).status !== 200) return false;
    expect([...(await readTree(path)).values()].map((node) => node.acl)).toEqual([acl, acl]);
    return true;
  }

  async #restore(asker: Asker, path: string, at: string): Promise<boolean> {
    for (const each of [...(await readTree(path)).keys()].reverse()) await owner.delete(each);
    const request = { path, at, below: true };
    const plan = await succeeded(asker, '/api/past/restore-plan', request);
    const body = {
      ...request,
      plan: plan?.id,
      digest: plan?.digest,
      typedName: path.split('/').at(-1),
      guard,
    };
    return plan !== null && (await succeeded(asker, '/api/past/restore', body)) !== null;
  }

  async #undo(asker: Asker): Promise<boolean> {
    if (this.#last === null) return false;
    const { id, before } = this.#last;
    const unmask = this.#draw(2) === 0;
    const sent = await asker.post('/api/undo', { id, guard: { ...guard, unmask } });
    if (sent.status !== 200) return false;
    const { job } = sent.json<{ job: string | null }>();
    if (job !== null && (await asker.until(job)).fault !== null) return false;
    if (unmask)
      for (const [path, { text }] of before)
        if (!this.#masks.some((mask) => isWithin(path, mask))) this.#released.add(text);
    await expectWritten(before, this.#root, this.#root, { keepsAcls: true, hasTop: true });
    return true;
  }

  async expectHidden(): Promise<void> {
    const viewer = team.as('viewer');
    await team.zk.sync('/');
    for (const [path, { text }] of await readTree(this.#root)) {
      if (text.includes('restricted'))
        await expect(team.zk.getData(path), `${text} at ${path}`).rejects.toMatchObject({
          codeName: 'NOAUTH',
        });
      if (text.includes('masked') && !this.#released.has(text))
        expect((await viewer.get(`/api/tree/node?path=${path}`)).json<NodeView>().data, path).not.toBe(
          btoa(text),
        );
    }
  }
}

/** Runs a job, and returns it if it reports success. */
async function succeeded(asker: Asker, route: string, body: object): Promise<JobView | null> {
  const sent = await asker.post(route, body);
  expect([200, 403, 409, 428], sent.text).toContain(sent.status);
  if (sent.status !== 200) return null;
  const job = await asker.until(sent.json<{ job: JobView }>().job.id);
  return job.state === 'done' && job.fault === null ? job : null;
}

async function imported(asker: Asker, upload: string, target: string): Promise<boolean> {
  const plan = await succeeded(asker, '/api/transfer/import-plan', { upload, target });
  const body = { plan: plan?.id, overwrite: true, guard };
  return plan !== null && (await succeeded(asker, '/api/transfer/import', body)) !== null;
}

/** Expects the znodes of `source` at `to`, and nothing else. No parent may hand out a number again. */
async function expectWritten(
  source: Tree,
  from: string,
  to: string,
  { keepsAcls, hasTop }: { keepsAcls: boolean; hasTop: boolean },
) {
  const written = await readTree(to);
  expect([...written.keys()]).toEqual([...source.keys()].map((path) => movedPath(path, from, to)));
  for (const [path, { text, acl, counter }] of source) {
    if (path === from && !hasTop) continue;
    const node = written.get(movedPath(path, from, to));
    expect(node, path).toMatchObject({ text, ...(keepsAcls && { acl }) });
    expect(node?.counter, path).toBeGreaterThanOrEqual(counter);
  }
}

it.each(seeds(20))(
  'hides what was hidden, and reports success only for complete work: seed %i',
  async (seed) => {
    const run = new Run(seed);
    await run.plant();
    for (let each = 0; each < JOBS; each += 1) {
      await run.step();
      await run.expectHidden();
    }
  },
);

it('has generated both successes and refusals', () => {
  const kinds = (isOk: boolean) => [...outcomes].filter((each) => each.endsWith(`${isOk}`)).length;
  expect(Math.min(kinds(true), kinds(false))).toBeGreaterThanOrEqual(4);
});
