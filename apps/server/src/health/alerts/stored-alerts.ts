import { join } from 'node:path';
import type { DeliveryReason } from '@vivarium/contract';
import Type, { type Static } from 'typebox';
import { JsonFile } from '../../storage/files/json-file.ts';
import { upgradeAlerts } from '../../storage/upgrade/alerts.ts';

const level = Type.Enum(['now', 'soon', 'advice']);
const storedAlert = Type.Object({
  rule: Type.String(),
  about: Type.Union([Type.String(), Type.Null()]),
  level,
  agedFrom: Type.Optional(level),
  value: Type.Union([Type.Number(), Type.Null()]),
  text: Type.Object({ en: Type.String(), zh: Type.String() }),
  newUnits: Type.Optional(Type.Object({ count: Type.Integer(), names: Type.Array(Type.String()) })),
  spreads: Type.Optional(Type.Integer()),
  earlier: Type.Optional(Type.Array(Type.Object({ level, spreads: Type.Optional(Type.Integer()) }))),
  sinceMs: Type.Number(),
  endedMs: Type.Union([Type.Number(), Type.Null()]),
  isUnconfirmed: Type.Optional(Type.Boolean()),
});

const storedDelivery = Type.Object({
  to: Type.Integer({ minimum: 0 }),
  state: Type.Enum(['waiting', 'sent', 'failed']),
  reason: Type.Union([Type.Unsafe<DeliveryReason>(Type.Object({ code: Type.String() })), Type.Null()]),
});

const storedMessage = Type.Object({
  id: Type.Integer(),
  atMs: Type.Number(),
  alert: storedAlert,
  deliveries: Type.Array(storedDelivery),
});

const storedGap = Type.Object({
  code: Type.String(),
  about: Type.Optional(Type.String()),
  members: Type.Optional(Type.Array(Type.String())),
});

/** A firing alert, the time of its last message, and the broken units that its messages have reported. */
const sentAlert = Type.Object({
  alert: storedAlert,
  toldMs: Type.Number(),
  /** When its rule first found the problem gone, unless it has returned since. */
  clearedMs: Type.Optional(Type.Number()),
  /** Whether the alert only says that its subject is not observed. */
  isUnobserved: Type.Optional(Type.Boolean()),
  units: Type.Optional(Type.Array(Type.String())),
  /** The gaps that its rule had when it last found the problem. They do not keep the alert from ending. */
  gaps: Type.Optional(Type.Array(storedGap)),
});
export type SentAlert = Static<typeof sentAlert>;

const schema = Type.Object({
  firing: Type.Array(sentAlert),
  /** The firing alert about an overloaded process. */
  overload: Type.Optional(storedAlert),
  /** Newest first. */
  messages: Type.Array(storedMessage),
  /** Hourly samples of the znode count, oldest first. */
  znodes: Type.Array(Type.Object({ atMs: Type.Number(), count: Type.Number() })),
});
export type StoredAlerts = Static<typeof schema>;

/** File with the state of the alerts, in the folder of an ensemble. */
export class AlertsFile extends JsonFile<typeof schema> {
  constructor(folder: string) {
    super(join(folder, 'alerts.json'), { version: 2, schema, migrate: upgradeAlerts });
  }

  override async read(): Promise<StoredAlerts> {
    return (await super.read()) ?? { firing: [], messages: [], znodes: [] };
  }
}
