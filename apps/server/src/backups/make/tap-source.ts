import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { SourceError, VERSION_FOLDER } from '@vivarium/backups';
import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { snapshotChunks } from '@vivarium/host';
import { counterOf, epochOf, type Zxid } from '@vivarium/jute';
import { listHistoryFiles, positionOf } from '@vivarium/observe';
import { nullIf } from '@vivarium/platform';
import { englishReason } from '@vivarium/timeline';
import { FaultError } from '../../base/faults.ts';
import type { LiveSource } from '../../source/source.ts';
import type { CaptureSource } from './capture.ts';

const STEP_MS = 100;
/** Longest wait for a tap that is loading its first copy of the tree, and for one that has a fault, ms. */
const START_MS = 120_000;
const FAULT_MS = 5_000;
const CATCH_UP_MS = 30_000;
const CONFIRM_MS = 5_000;

export type TappedSource = Pick<LiveSource, 'status' | 'transactions' | 'writer'>;

const stateOf = (live: TappedSource | null) =>
  live?.status.dataSources().find(({ name }) => name === 'observer-tap');

export function isTapOn(live: TappedSource | null): boolean {
  return stateOf(live)?.state === 'on' && live?.transactions.replica() !== null;
}

export function tapDown(live: TappedSource | null): SourceError {
  const reason = stateOf(live)?.reason ?? null;
  return new SourceError((t) => (live === null ? t.noTap : t.tapDown(reason && englishReason(reason))));
}

/**
 * Reads the dashboard's replica, with every znode whatever its ACL. `live` is null if the tap is off.
 *
 * @param history folder of the tap's history, if its transactions are copied to the place of the backups
 */
export function tapSource(
  live: TappedSource | null,
  chroot: string,
  history: string | null = null,
): CaptureSource {
  const isOn = (): boolean => isTapOn(live);
  const whyNot = (): SourceError => (chroot === '' ? tapDown(live) : new SourceError((t) => t.chroot('tap')));
  return {
    name: 'tap',
    availability: () =>
      isOn() ? { isUsable: true, note: null } : { isUsable: false, note: whyNot().reason },
    async read({ client, signal, wallMs }, write) {
      if (live === null) throw whyNot();
      const hasOneLine = !isOn() && (await serverLinesOf(client)) === 1;
      for (let ms = 0; !isOn() && ms < (stateOf(live)?.reason == null ? START_MS : FAULT_MS); ms += STEP_MS) {
        // With one member the tap never starts, and so reports no fault.
        if (hasOneLine || live.status.viewModel.view().members.some(({ mode }) => mode === 'standalone'))
          throw new SourceError((t) => t.tapAlone);
        await delay(STEP_MS, undefined, { signal });
      }
      const hasAll = await catchesUp(live, client, CATCH_UP_MS);
      const { tree, reader } = live.transactions;
      if (!hasAll || !isOn() || tree === null || reader === null) throw whyNot();
      const sessions = new Map([...reader.sessions()].map(([id, { timeoutMs }]) => [id, timeoutMs]));
      const zxid = reader.zxid as Zxid;
      const rest = snapshotChunks({ tree, sessions, lastZxid: zxid });
      // Start the snapshot in the same turn in which the zxid was read.
      const first = rest.next().value as Uint8Array;
      function* chunks(): Generator<Uint8Array> {
        yield first;
        yield* rest;
      }
      try {
        const atMs = wallMs();
        const lastTxnMs = history === null ? undefined : await timeOf(live, history, zxid);
        return await write({ zxid, atMs, lastTxnMs, chunks: chunks(), isExact: () => true });
      } finally {
        rest.return(undefined);
      }
    },
  };
}

/** Resolves to whether the tap has, or gets in time, every transaction that a client has seen. */
async function catchesUp(live: TappedSource, { lastZxid }: ZooKeeper, withinMs: number): Promise<boolean> {
  if (!isTapOn(live)) return false;
  const { epoch, reader } = live.transactions;
  // The first zxid of an epoch belongs to no transaction, so the replica never reaches it. A tap that still follows
  // the former leader may lack that leader's last writes.
  if (counterOf(lastZxid as Zxid) === 0) return (epoch ?? 0) >= epochOf(lastZxid as Zxid);
  return (await reader?.reaches(lastZxid, withinMs)) === true;
}

/** Resolves to whether the tap has every write that was acknowledged before the call. Its silence does not show that. */
export async function isTapCurrent(live: TappedSource): Promise<boolean> {
  try {
    const client = live.writer.client();
    await client.sync('/');
    return await catchesUp(live, client, CONFIRM_MS);
  } catch (error) {
    if (error instanceof ZooKeeperError || error instanceof FaultError) return false;
    throw error;
  }
}

/** Returns the number of members in the ensemble's configuration; 0 if it cannot be read. */
async function serverLinesOf(client: ZooKeeper): Promise<number> {
  const config = await client.getConfig().catch(nullIf(ZooKeeperError));
  const text = Buffer.from(config?.data ?? []).toString();
  return text.match(/^server\./gm)?.length ?? 0;
}

/** Resolves once the history's files have every transaction that the replica has now. */
export async function historyWritten({ transactions }: TappedSource): Promise<void> {
  await transactions.history?.oldestState();
}

/** A backup is good without this time, so a history that fails gives none. The copier then reports that it has no base. */
async function timeOf(live: TappedSource, history: string, zxid: Zxid): Promise<number | undefined> {
  try {
    await historyWritten(live);
    return (await positionOf(await listHistoryFiles(join(history, VERSION_FOLDER)), zxid))?.timeMs;
  } catch {
    return undefined;
  }
}
