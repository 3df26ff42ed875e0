import {
  type Acl,
  ByteWriter,
  CreateMode,
  createRequest,
  deleteRequest,
  multiHeader,
  OpCode,
  Perms,
  requestHeader,
  setDataRequest,
  watchedRequest,
} from '@vivarium/jute';
import type { LoadJob, Operation } from './job.ts';

/** Number of znodes over which the benchmark spreads its getData and setData requests. */
export const KEYS = 1_000;
export const KEY_PARENT = '/bench';
/** A znode with 100 children. */
export const CHILDREN_PARENT = '/bench-children';
export const CHILDREN = 100;
const MULTI_PARTS = 5;
const MIX_SET_EVERY = 10;
/** Step from one key index to the next. It is coprime to the number of keys, so every key is visited. */
const STRIDE = 389;

const OPEN: Acl[] = [{ perms: Perms.all, scheme: 'world', id: 'anyone' }];

export function keyPath(key: number): string {
  return `${KEY_PARENT}/k${String(key % KEYS).padStart(4, '0')}`;
}

/** Encodes a request frame; the xid at byte 4 is filled in when it is sent. */
export function frameOf(type: number, body: (writer: ByteWriter) => void): Uint8Array {
  const writer = new ByteWriter();
  writer.skipI32();
  requestHeader.write(writer, { xid: 0, type });
  body(writer);
  writer.putI32(0, writer.length - 4);
  return writer.copy();
}

export function createFrame(path: string, data: Uint8Array | null, flags = 0): Uint8Array {
  return frameOf(OpCode.create, (w) => createRequest.write(w, { path, data, acl: OPEN, flags }));
}

export function deleteFrame(path: string): Uint8Array {
  return frameOf(OpCode.delete, (w) => deleteRequest.write(w, { path, version: -1 }));
}

export function getFrame(path: string, watch = false): Uint8Array {
  return frameOf(OpCode.getData, (w) => watchedRequest.write(w, { path, watch }));
}

export function setFrame(path: string, data: Uint8Array): Uint8Array {
  return frameOf(OpCode.setData, (w) => setDataRequest.write(w, { path, data, version: -1 }));
}

function multiFrame(key: number, data: Uint8Array): Uint8Array {
  return frameOf(OpCode.multi, (w) => {
    for (let part = 0; part < MULTI_PARTS; part++) {
      multiHeader.write(w, { type: OpCode.setData, done: false, err: -1 });
      setDataRequest.write(w, { path: keyPath(key + part), data, version: -1 });
    }
    multiHeader.write(w, { type: -1, done: true, err: -1 });
  });
}

/** Returns the next request of a connection. Repeated requests are encoded only once. */
export type RequestSource = () => Uint8Array;

function cycle(frames: readonly Uint8Array[], start: number): RequestSource {
  let at = start;
  return () => {
    at += STRIDE;
    return frames[at % frames.length] as Uint8Array;
  };
}

function keys(make: (key: number) => Uint8Array): Uint8Array[] {
  return Array.from({ length: KEYS }, (_, key) => make(key));
}

const DIGITS = 9;

/**
 * Returns a source of requests for paths that are `prefix` and a serial number. It encodes one frame, and writes the
 * number into each copy.
 */
export function numbered(prefix: string, encode: (path: string) => Uint8Array): RequestSource {
  const path = prefix + '0'.repeat(DIGITS);
  const template = encode(path);
  const lastDigit = 12 + 4 + new TextEncoder().encode(path).length - 1;
  let serial = 0;
  return () => {
    const frame = Buffer.from(template);
    let rest = serial++;
    for (let at = lastDigit; rest > 0; at--) {
      frame[at] = 48 + (rest % 10);
      rest = Math.floor(rest / 10);
    }
    return frame;
  };
}

/** Returns the parent of the persistent znodes that connection number `serial` of a job creates. */
export function ownParent({ label }: Pick<LoadJob, 'label'>, serial: number): string {
  return `${KEY_PARENT}/${label}-${serial}`;
}

/** Returns the request source of connection number `serial` of a job. */
export function sourceOf(
  job: Pick<LoadJob, 'operation' | 'dataBytes' | 'label'>,
  serial: number,
  shared: Map<Operation, Uint8Array[]>,
): RequestSource {
  const data = new Uint8Array(job.dataBytes).fill(120);
  const once = (operation: Operation, make: () => Uint8Array[]) => {
    const frames = shared.get(operation) ?? make();
    shared.set(operation, frames);
    return frames;
  };
  const gets = () => once('get', () => keys((key) => getFrame(keyPath(key))));
  const sets = () => once('set', () => keys((key) => setFrame(keyPath(key), data)));
  const start = serial * 37;
  switch (job.operation) {
    case 'get':
      return cycle(gets(), start);
    case 'set':
      return cycle(sets(), start);
    case 'children': {
      const frame = frameOf(OpCode.getChildren2, (w) =>
        watchedRequest.write(w, { path: CHILDREN_PARENT, watch: false }),
      );
      return () => frame;
    }
    case 'multi':
      return cycle(
        once('multi', () => keys((key) => multiFrame(key, data))),
        start,
      );
    case 'create':
      return numbered(`${ownParent(job, serial)}/`, (path) => createFrame(path, data));
    case 'ephemeral': {
      // Use each name once, as locks do. Our server would find a repeated path in its cache.
      const prefix = `${KEY_PARENT}/e-${job.label}-${serial}-`;
      const create = numbered(prefix, (path) => createFrame(path, data, CreateMode.ephemeral));
      const remove = numbered(prefix, deleteFrame);
      let at = 0;
      return () => (at++ % 2 === 0 ? create() : remove());
    }
    case 'mix': {
      const read = cycle(gets(), start);
      const write = cycle(sets(), start);
      let at = serial;
      return () => (at++ % MIX_SET_EVERY === 0 ? write() : read());
    }
  }
}
