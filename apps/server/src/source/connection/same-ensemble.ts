import { type Endpoint, formatEndpoint, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { counterOf, type Zxid } from '@vivarium/jute';
import { fourLetterWord, parseSrvr, readConfiguration, type Where } from '@vivarium/observe';
import type { EnsembleClients } from './ensemble-clients.ts';

/** Time limit of each step of a check, ms. */
const STEP_MS = 3_000;
const STEP = { deadlineMs: STEP_MS };

/** What answers at an address. */
export type ServerIdentity =
  /** A member, with the low byte of its server id, and its /zookeeper/config ("" if that is unreadable). */
  | { readonly kind: 'member'; readonly idByte: number; readonly config: string }
  /** A server of another ensemble. */
  | { readonly kind: 'foreign' }
  /** Nothing that serves clients, or nothing to compare it with. */
  | { readonly kind: 'unknown' };

/** Finds out whether the server at an address is in the ensemble of the session `reference`. Sends it no login. */
export async function identifyServer(
  clients: EnsembleClients,
  reference: ZooKeeper,
  where: Where,
): Promise<ServerIdentity> {
  if ((await zxidAt(clients, where)) === null) return { kind: 'unknown' };
  const first = await compare(clients, reference, where);
  // An election during the comparison can make a member look foreign.
  return first.kind === 'foreign' ? compare(clients, reference, where) : first;
}

/** Returns the servers of the connect string that are proven to be in another ensemble than the first that serves. */
export async function foreignServers(clients: EnsembleClients): Promise<Endpoint[]> {
  const zxids = await Promise.all(clients.targets.map((server) => zxidAt(clients, server)));
  const [first, ...others] = clients.targets.filter((_, at) => zxids[at] !== null);
  if (first === undefined || others.length === 0) return [];
  const reference = clients.openAt(formatEndpoint(first));
  const foreign: Endpoint[] = [];
  try {
    if ((await reference.connect(STEP).catch(nullIfRefused)) === null) return [];
    for (const server of others)
      if ((await identifyServer(clients, reference, server)).kind === 'foreign')
        foreign.push({ host: server.host, port: server.port });
    return foreign;
  } finally {
    await reference.close(STEP);
  }
}

/** Returns the low byte of the id of the server that created a client's session; null without a session. */
export function serverIdByte({ state }: ZooKeeper): number | null {
  return 'sessionId' in state ? Number(BigInt.asUintN(64, BigInt(state.sessionId)) >> 56n) : null;
}

/**
 * Opening a session is a transaction. After it, a member's zxid lies between the ensemble's zxids before and after.
 * Server lines alone prove little: staging and production often have the same.
 */
async function compare(
  clients: EnsembleClients,
  reference: ZooKeeper,
  where: Where,
): Promise<ServerIdentity> {
  const visitor = clients.anonymousAt(where).open();
  try {
    const before = await newestZxid(reference);
    await visitor.connect(STEP);
    const idByte = serverIdByte(visitor);
    const config = await syncedConfig(visitor);
    const zxid = await zxidAt(clients, where);
    const after = await newestZxid(reference);
    if (zxid === null || idByte === null) return { kind: 'unknown' };
    if (before < zxid && zxid <= after) return { kind: 'member', idByte, config };
    // A local session is no transaction, and only the leader shows a new epoch before the first one.
    const isIdle = zxid === before || counterOf(Math.max(zxid, after) as Zxid) === 0;
    const isMember = isIdle && shareLine(config, await syncedConfig(reference));
    return isMember ? { kind: 'member', idByte, config } : { kind: 'foreign' };
  } catch (error) {
    if (error instanceof ZooKeeperError) return { kind: 'unknown' };
    throw error;
  } finally {
    await visitor.close(STEP);
  }
}

/** Returns the zxid in `srvr`; null unless a ZooKeeper server with a quorum answers. Keeper counts zxids differently. */
async function zxidAt({ route }: EnsembleClients, where: Where): Promise<number | null> {
  const answer = await fourLetterWord({ timeoutMs: STEP_MS }, route)(where, 'srvr');
  const parsed = answer.outcome === 'text' ? parseSrvr(answer.text) : null;
  if (parsed?.ok !== true) return null;
  const { mode, hasPlainZxid, zxid } = parsed.value;
  return mode === 'read-only' || hasPlainZxid === true ? null : zxid;
}

async function newestZxid(client: ZooKeeper): Promise<number> {
  await client.sync('/', STEP);
  return client.lastZxid;
}

/** Returns "" for ZooKeeper 3.4, and for a server that enforces a login: it ends the session at the first request. */
async function syncedConfig(client: ZooKeeper): Promise<string> {
  const read = await client
    .sync('/', STEP)
    .then(() => client.getConfig(STEP))
    .catch(nullIfRefused);
  return Buffer.from(read?.data ?? []).toString('utf8');
}

function shareLine(one: string, other: string): boolean {
  const others = readConfiguration(other).members;
  return [...readConfiguration(one).members.values()].some(
    ({ sid, host, quorumPort }) =>
      others.get(sid)?.host === host && others.get(sid)?.quorumPort === quorumPort,
  );
}

function nullIfRefused(error: unknown): null {
  if (error instanceof ZooKeeperError) return null;
  throw error;
}
