import {
  type AclView,
  type JobView,
  type RecognisedApplications,
  ROUTES,
  type Route,
  type ShellResult,
  type TicketResult,
} from '@vivarium/contract';
import { hex64, parentOf } from '@vivarium/jute';
import { until } from '../../../../../../e2e/harness/until.ts';
import { roleGrants } from '../../../../src/auth/access/roles.ts';
import type { Asker } from '../../../asker.ts';
import { SHELL_LINES } from '../../../http/routes/shell-lines.ts';
import type { Sent } from '../../../send.ts';
import { type MarkedTree, RECIPES, SECRET } from './marked-tree.ts';
import type { MaskedTeam, Who } from './masked-team.ts';
import { type Fields, requestsFor, type Samples, type Schema, spread } from './route-requests.ts';

export const ALL_ROUTES = Object.values(ROUTES).flatMap((table) => Object.entries<Route>(table));
const PATHS = ['/', SECRET, ...RECIPES];
const IMPORTED = 'imported: guess\n';
const GUARD = { reviewed: true };
const LINES = [
  ...Object.values(SHELL_LINES).map(([, line]) => line),
  'get -s -w /seen',
  'grep "" /',
  // zkCli.sh's old syntax drops the first path.
  'get -s /open /seen',
  'redo 0',
];
/** Fields of answers whose values later requests need, and the name under which they need them. */
const LEARNED: Readonly<Record<string, string>> = {
  id: 'id',
  undo: 'id',
  upload: 'upload',
  alias: 'alias',
  digest: 'digest',
};

/** A session's rate limit allows a burst of 400 writes, and a request of a sweep can need several more. */
const REQUESTS_PER_SESSION = 100;
/** Requests per route in a brief sweep: with only the required fields, and with an optional one. */
const BRIEF = { GET: { bare: 100, optional: 100 }, POST: { bare: 60, optional: 15 } };

type SweptTeam = Pick<MaskedTeam, 'as' | 'zk' | 'now' | 'connect'>;

export interface SweepOptions {
  /** Further paths to read. */
  readonly paths?: readonly string[];
  /** The ids of jobs and undo records that other people have made. */
  readonly ids?: readonly string[];
  /** The ACL of the znodes at which writes are aimed. */
  readonly acl?: readonly AclView[];
  /** Sends only some of the combinations of fields to each route. */
  readonly isBrief?: boolean;
}

export interface Answer extends Pick<Sent, 'status' | 'text'> {
  readonly route: string;
  readonly fields: Fields;
}

/** Sends requests to all routes of the route tables as one person, and collects the answers. */
export class Sweep {
  readonly answers: Answer[] = [];
  readonly #team: SweptTeam;
  readonly #tree: MarkedTree;
  readonly #who: Who;
  readonly #moments: readonly string[];
  readonly #paths: readonly string[];
  readonly #learned: Record<string, string[]>;
  readonly #options: SweepOptions;
  #victims = 0;

  constructor(
    team: SweptTeam,
    tree: MarkedTree,
    who: Who,
    moments: readonly string[],
    options: SweepOptions = {},
  ) {
    this.#options = options;
    this.#paths = [...PATHS, ...(options.paths ?? [])];
    this.#learned = options.ids === undefined ? {} : { id: [...options.ids] };
    this.#team = team;
    this.#tree = tree;
    this.#who = who;
    this.#moments = moments;
  }

  /** Starts jobs and writes first, then sends what needs their ids, and then reads what they have left. */
  async run(): Promise<void> {
    const rankOf = ([key, { body }]: [string, Route]): number => {
      const fields = (body as Schema | undefined)?.required ?? [];
      if (key.startsWith('GET')) return 3;
      if (fields.includes('plan') || fields.includes('id')) return 2;
      return Number(fields.includes('upload'));
    };
    // Anybody can ask for the import plan of somebody else's upload.
    const editor = this.#team.as('editor');
    await this.#learn(editor, await editor.upload(IMPORTED));
    const routes = ALL_ROUTES.filter(([, { websocket }]) => !websocket);
    const sorted = routes.toSorted((a, b) => rankOf(a) - rankOf(b));
    const firstRead = sorted.findIndex(([key]) => key.startsWith('GET'));
    for (const [key, route] of sorted.slice(0, firstRead)) await this.route(key, route);
    // Only the last 100 jobs are kept, and the reads need one with a file and one with a plan.
    const asker = this.#team.as(this.#who);
    for (const url of ['/api/transfer/export', '/api/bulk/delete-plan']) {
      const sent = await asker.post(url, { path: '/vault' });
      if (sent.status === 200) await this.#learn(asker, sent);
    }
    for (const [key, route] of sorted.slice(firstRead)) await this.route(key, route);
  }

  async route(key: string, route: Route): Promise<void> {
    let asker = this.#team.as(this.#who);
    const isAllowed = route.right === 'open' || roleGrants(this.#who, route.right);
    const schema = (route.query ?? route.body) as Schema | undefined;
    const all = requestsFor(schema, isAllowed ? await this.#samples(key, route) : {}, ['at']);
    // The mode `locked` would refuse all later writes, and `review` some of them.
    const harmless = all.filter(({ action, mode }) => action !== 'mode' || mode === 'open');
    const requests = this.#options.isBrief ? someOf(key, schema, harmless) : harmless;
    const done = new Set<string>();
    // `send` uploads the same file whatever the fields, and each upload multiplies the later requests.
    for (const request of isAllowed && route.takes === undefined ? requests : requests.slice(0, 1)) {
      if ((done.size + 1) % REQUESTS_PER_SESSION === 0) asker = this.#team.as(this.#who);
      const fields = await this.#completed(asker, route, schema, request);
      if (done.has(JSON.stringify(fields))) continue;
      done.add(JSON.stringify(fields));
      const sent = await until(`${key} is within the rate limit`, async () => {
        const answer = await send(asker, key, route, fields);
        return !answer.text.includes('"code":"SLOW_DOWN"') && answer;
      });
      this.answers.push({ route: key, fields, status: sent.status, text: sent.text });
      if (key.startsWith('POST') && sent.status === 200) await this.#learn(asker, sent, fields);
      else if (key === 'GET /api/sessions') await this.#learn(asker, sent);
    }
  }

  async #samples(key: string, { right, body }: Route): Promise<Samples> {
    const { connect } = this.#team;
    const samples = {
      ...this.#learned,
      path: key.startsWith('GET') ? this.#paths : ['/', SECRET],
      paths: [this.#paths],
      overrides: [this.#learned.upload?.slice(-1) ?? []],
      search: spread(this.#learned.search ?? [], 5),
      under: ['/'],
      parent: ['/', SECRET],
      otherPath: ['/open', SECRET],
      at: this.#moments,
      with: this.#moments.slice(-1),
      from: ['0'],
      to: [String(Date.now() + 60_000)],
      query: ['sek'],
      name: ['pin'],
      text: [`get ${SECRET}`],
      data: [''],
      guard: [GUARD],
      acl: [[{ scheme: 'world', id: 'anyone', perms: 31 }]],
      target: [`/copy-${this.#who}`, '/vault'],
      // The dashboard must contact no other servers, and the ensemble keeps its members.
      hosts: [connect],
      servers: [connect],
      ports: [[Number(connect.split(':').at(-1))]],
      joining: [[]],
      leaving: [[]],
    };
    if (key === 'POST /api/ensemble/control') return { ...samples, member: [99] };
    // The real aliases are those of the sessions that the sweep needs.
    if (key === 'POST /api/sessions/close') return { ...samples, alias: [], id: ['0x0'] };
    if (key.includes(' /api/applications/')) {
      const listed = await this.#team.as(this.#who).get('/api/applications');
      return { ...samples, id: listed.json<RecognisedApplications>().applications.map(({ id }) => id) };
    }
    if (key === 'POST /api/transfer/rehearse') return { ...samples, plan: this.#learned.importPlan ?? [] };
    const isRead = (right === 'view' || right === 'export') && !/shell$|delete-plan/.test(key);
    if (isRead || key.startsWith('GET')) return samples;
    // Aim writes at a znode of their own, so that the others keep the marker.
    const victim = `/vault/${this.#who}-${this.#victims++}`;
    await this.#tree.plant(victim, undefined, false, this.#options.acl);
    const { stat } = await this.#team.zk.getData(victim);
    const at = (body as Schema | undefined)?.required?.includes('at') ? [await this.#team.now()] : [];
    const lines = [
      ...(this.#options.paths ?? []).flatMap((path) => [`get -s ${path}`, `getAcl ${path}`]),
      ...LINES.map((line) =>
        line
          .replace('/seen', /^(get|ls|stat)/.test(line) ? SECRET : victim)
          .replace(/^connect .*/, `connect ${connect}`),
      ),
    ];
    // Try a wrong version first, because the answer to a conflict contains the znode.
    const versions = { version: [7, 0], aversion: [7, 0], czxid: ['0x1', hex64(stat.czxid)] };
    const edits = [[{ path: victim, data: '', czxid: hex64(stat.czxid), version: 0 }]];
    return { ...samples, ...versions, edits, path: [victim], at, line: lines };
  }

  /** Adds what cannot be generated: confirmations, tickets, a listing, and a shell session with a watch event. */
  async #completed(asker: Asker, route: Route, schema: Schema | undefined, fields: Fields): Promise<Fields> {
    if (route.proof === 'ticket')
      return { ...fields, ticket: (await asker.post('/api/ticket', {})).json<TicketResult>().ticket };
    if (schema?.required?.join() === 'session') {
      const { session } = (
        await asker.post('/api/shell', { session: null, line: `addWatch ${SECRET}` })
      ).json<ShellResult>();
      await this.#team.zk.setData(SECRET, (await this.#team.zk.getData(SECRET)).data);
      return { session };
    }
    if (schema?.required?.join() === 'listing') {
      const opened = await asker.get(`/api/children/listing?path=${parentOf(SECRET)}`);
      return { ...fields, listing: opened.json<{ id: string }>().id };
    }
    const shell = 'line' in fields ? { session: this.#learned.shell?.[0] ?? null } : {};
    // Without this confirmation, a save is rejected before it reads the masked znode.
    const guard = route === ROUTES.tree['POST /api/tree/set'] ? { ...GUARD, overwriteMasked: true } : GUARD;
    return schema?.properties?.guard === undefined ? fields : { ...fields, ...shell, guard };
  }

  async #learn(asker: Asker, sent: Sent, { as, at }: Fields = {}): Promise<void> {
    const answer = sent.json<{ job?: JobView | string | null; session?: string; lines?: unknown }>();
    if (answer.lines !== undefined && answer.session !== undefined) this.#learned.shell = [answer.session];
    const id = typeof answer.job === 'string' ? answer.job : answer.job?.id;
    const job = id === undefined ? null : await asker.until(id);
    if (job?.kind === 'importPlan' && job.target === '/vault') this.#keep(job.kind, job.id);
    // Only a search for a text in the present tree can be the start of a replace.
    if (job?.kind === 'search' && as === 'text' && at === undefined) this.#keep('search', job.id);
    if (job?.kind.endsWith('Plan')) this.#keep('plan', job.id);
    JSON.stringify(job ?? answer, (field, value) => {
      const name = LEARNED[field];
      if (name !== undefined && typeof value === 'string') this.#keep(name, value);
      return value;
    });
  }

  #keep(name: string, value: string): void {
    this.#learned[name] = [...new Set([...(this.#learned[name] ?? []), value])];
  }
}

function someOf(key: string, schema: Schema | undefined, requests: readonly Fields[]): Fields[] {
  const required = ['at', ...(schema?.anyOf ?? [schema]).flatMap((each) => each?.required ?? [])];
  const { bare = [], optional = [] } = Object.groupBy(requests, (request) =>
    Object.keys(request).every((name) => required.includes(name)) ? 'bare' : 'optional',
  );
  const limits = key.startsWith('GET') ? BRIEF.GET : BRIEF.POST;
  return [...spread(bare, limits.bare), ...spread(optional, limits.optional)];
}

function send(asker: Asker, key: string, { takes }: Route, fields: Fields): Promise<Sent> {
  const [method, url = ''] = key.split(' ');
  if (takes !== undefined) return asker.upload(IMPORTED);
  if (method === 'POST') return asker.post(url, fields);
  return asker.get(`${url}?${new URLSearchParams(fields as Record<string, string>)}`);
}
