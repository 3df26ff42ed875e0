import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { OPEN_ACL, type ZooKeeper } from '@vivarium/client';
import type { AclView } from '@vivarium/contract';
import { parentOrNull } from '@vivarium/jute';

/** As long as `localhost` and `127.0.0.1`, so that it can replace them in the binary data of the recorded trees. */
export const MARKER = 'sekret-x7';

const TREES = new URL('../../../../../../packages/applications/test/trees/', import.meta.url);
const APPLICATIONS = readdirSync(TREES).flatMap((file) => /(.*)\.json$/.exec(file)?.[1] ?? []);

/** The path of one recipe of each kind. */
export const RECIPES = ['/locks/pay', '/svc/election', '/work/queue', '/team/members', '/conf/app.json'];
export const SECRET = '/vault/pin';
/** The top znodes of everything that has the marker. */
export const MASKS = [
  '/locks',
  '/svc',
  '/work',
  '/team',
  '/conf',
  '/vault',
  ...APPLICATIONS.map((name) => `/${name}`),
];

interface RecordedNode {
  readonly text?: string;
  readonly base64?: string;
  readonly session?: string;
}

/** Writes znodes that contain the marker, and finds the marker in answers. */
export class MarkedTree {
  readonly #zk: ZooKeeper;
  readonly #made = new Set<string>(['/']);
  readonly #traces = new Set(tracesOf(MARKER));

  constructor(zk: ZooKeeper) {
    this.#zk = zk;
  }

  /** Returns the text around the marker, its encodings, or the SHA-256 of a marked value; null if there is none. */
  traceIn(text: string): string | null {
    return excerptAround(text, this.#traces);
  }

  async plantRecipes(): Promise<void> {
    const nodes = [this.plant(SECRET), this.plant('/vault/imported'), this.plant('/conf/app.json')];
    for (const n of [0, 1]) {
      nodes.push(
        this.plant(`/locks/pay/lock-000000000${n}`, MARKER, true),
        this.plant(`/svc/election/latch-000000000${n}`, MARKER, true),
        this.plant(`/work/queue/qn-000000000${n}`),
        this.plant(`/team/members/worker-${'ab'[n]}`, MARKER, true),
      );
    }
    await Promise.all(nodes);
  }

  /** Creates each recorded tree below `/NAME`. The marker replaces host names and empty data. */
  async plantApplications(): Promise<void> {
    for (const name of APPLICATIONS) {
      const nodes: Record<string, RecordedNode> = JSON.parse(
        readFileSync(new URL(`${name}.json`, TREES), 'utf8'),
      );
      const planted = Object.entries(nodes).map(([path, { text = '', base64, session }]) => {
        const data = (base64 === undefined ? Buffer.from(text) : Buffer.from(base64, 'base64'))
          .toString('latin1')
          .replace(/localhost|127\.0\.0\.1/g, MARKER);
        return this.plant(`/${name}${path}`, data || MARKER, session !== undefined);
      });
      await Promise.all(planted);
    }
  }

  /** Creates a znode and its missing parents. */
  async plant(
    path: string,
    latin1 = MARKER,
    isEphemeral = false,
    acl: readonly AclView[] = OPEN_ACL,
  ): Promise<void> {
    const data = Buffer.from(latin1, 'latin1');
    if (latin1.includes(MARKER)) for (const hash of hashesOf(data)) this.#traces.add(hash);
    this.#made.add(path);
    const parent = parentOrNull(path) ?? '/';
    // A session's requests run in order, so the parent need not be awaited first.
    await Promise.all([
      this.#made.has(parent) || this.plant(parent, ''),
      this.#zk.create(path, data, { acl, mode: isEphemeral ? 'ephemeral' : 'persistent' }),
    ]);
  }
}

/** Returns the forms in which a secret can be in an answer: plain, encoded or hashed. */
export function tracesOf(secret: string): string[] {
  return [secret, Buffer.from(secret).toString('hex'), ...base64Forms(secret), ...hashesOf(secret)];
}

/** Returns the text around the first of these traces that it has; null if it has none. */
export function excerptAround(text: string, traces: Iterable<string>): string | null {
  for (const trace of traces) {
    const index = text.indexOf(trace);
    if (index >= 0) return text.slice(Math.max(0, index - 60), index + 60);
  }
  return null;
}

function hashesOf(data: string | Buffer): string[] {
  return (['hex', 'base64'] as const).map((form) => createHash('sha256').update(data).digest(form));
}

/** Returns the base64 characters that depend only on `text`, for each of its three possible alignments. */
function base64Forms(text: string): string[] {
  return [0, 1, 2].map((shift) =>
    Buffer.from(' '.repeat(shift) + text)
      .toString('base64')
      .slice(Math.ceil((shift * 4) / 3), Math.floor(((shift + text.length) * 4) / 3)),
  );
}
