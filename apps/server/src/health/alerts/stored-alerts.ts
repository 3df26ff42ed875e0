import { join } from 'node:path';
import { alertMessage, alertView } from '@vivarium/contract';
import Type, { type Static } from 'typebox';
import { JsonFile } from '../../storage/files/json-file.ts';

/** A firing alert, the time of its last message, and the broken units that its messages have reported. */
const sentAlert = Type.Object({
  alert: alertView,
  toldMs: Type.Number(),
  /** Whether the alert only says that its subject is not observed. */
  isUnobserved: Type.Optional(Type.Boolean()),
  units: Type.Optional(Type.Array(Type.String())),
});
export type SentAlert = Static<typeof sentAlert>;

const schema = Type.Object({
  firing: Type.Array(sentAlert),
  /** The firing alert about an overloaded process. */
  overload: Type.Optional(alertView),
  /** Newest first. */
  messages: Type.Array(alertMessage),
  /** Hourly samples of the znode count, oldest first. */
  znodes: Type.Array(Type.Object({ atMs: Type.Number(), count: Type.Number() })),
});
export type StoredAlerts = Static<typeof schema>;

/** File with the state of the alerts, in the folder of an ensemble. */
export class AlertsFile extends JsonFile<typeof schema> {
  constructor(folder: string) {
    super(join(folder, 'alerts.json'), { version: 1, schema });
  }

  override async read(): Promise<StoredAlerts> {
    return (await super.read()) ?? { firing: [], messages: [], znodes: [] };
  }
}
