/** A znode's parsed JSON, or its raw text if the format version is unknown. */
export type Read<T> =
  | { readonly is: 'known'; readonly version: number; readonly value: T }
  | { readonly is: 'raw'; readonly text: ZnodeText };

/** Stands in for the text of a znode whose value is masked. */
export const MASKED = Symbol('masked');
export type ZnodeText = string | typeof MASKED;

export interface Broker {
  readonly endpoints: readonly string[];
  readonly rack: string | null;
}

export interface Assignment {
  /** Broker ids of each partition's replicas. The preferred leader comes first. */
  readonly replicas: ReadonlyMap<number, readonly number[]>;
  /** Replicas that a reassignment adds and removes, by partition. Both are among `replicas` until it ends. */
  readonly adding?: ReadonlyMap<number, readonly number[]>;
  readonly removing?: ReadonlyMap<number, readonly number[]>;
}

export interface PartitionState {
  /** Broker id of the partition leader; -1 if there is none. */
  readonly leader: number;
  readonly isr: readonly number[];
  readonly leaderEpoch: number;
  readonly controllerEpoch: number;
}

type Json = Readonly<Record<string, unknown>>;

/** Parses the JSON in `/brokers/ids/<id>`, format versions 1 to 5. */
export function readBroker(text: ZnodeText): Read<Broker> {
  return read(text, 5, ({ endpoints, host, port, rack }) => {
    const listed = Array.isArray(endpoints) ? endpoints.filter((each) => typeof each === 'string') : [];
    const plain = typeof host === 'string' && typeof port === 'number' && port > 0 ? [`${host}:${port}`] : [];
    if (listed.length === 0 && plain.length === 0) return null;
    return { endpoints: listed.length > 0 ? listed : plain, rack: typeof rack === 'string' ? rack : null };
  });
}

/** Parses the JSON in `/controller`, format versions 1 and 2, and returns the controller's broker id. */
export function readController(text: ZnodeText): Read<number> {
  return read(text, 2, ({ brokerid }) => (isId(brokerid) ? brokerid : null));
}

/** Parses the JSON in `/brokers/topics/<topic>`, format versions 1 to 3. */
export function readAssignment(text: ZnodeText): Read<Assignment> {
  return read(text, 3, ({ partitions, adding_replicas, removing_replicas }) => {
    const replicas = byPartition(partitions);
    if (replicas === null) return null;
    const [adding, removing] = [byPartition(adding_replicas), byPartition(removing_replicas)];
    return { replicas, ...(adding?.size ? { adding } : {}), ...(removing?.size ? { removing } : {}) };
  });
}

function byPartition(json: unknown): ReadonlyMap<number, readonly number[]> | null {
  if (!isJson(json)) return null;
  const replicas = new Map<number, readonly number[]>();
  for (const [partition, ids] of Object.entries(json)) {
    if (!/^\d+$/.test(partition) || !areIds(ids)) return null;
    replicas.set(Number(partition), ids);
  }
  return new Map([...replicas].sort(([a], [b]) => a - b));
}

/** Parses the JSON in `/brokers/topics/<topic>/partitions/<n>/state`, format version 1. */
export function readState(text: ZnodeText): Read<PartitionState> {
  return read(text, 1, ({ leader, isr, leader_epoch, controller_epoch }) => {
    if (!isId(leader) || !areIds(isr) || !isId(leader_epoch) || !isId(controller_epoch)) return null;
    return { leader, isr, leaderEpoch: leader_epoch, controllerEpoch: controller_epoch };
  });
}

function read<T>(text: ZnodeText, versionMax: number, pick: (json: Json) => T | null): Read<T> {
  if (text === MASKED) return { is: 'raw', text };
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return { is: 'raw', text };
  }
  if (!isJson(json)) return { is: 'raw', text };
  const { version } = json;
  if (typeof version !== 'number' || version < 1 || version > versionMax) return { is: 'raw', text };
  const value = pick(json);
  return value === null ? { is: 'raw', text } : { is: 'known', version, value };
}

function isJson(value: unknown): value is Json {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isId(value: unknown): value is number {
  return Number.isInteger(value);
}

function areIds(value: unknown): value is number[] {
  return Array.isArray(value) && value.every(isId);
}
