import { join } from 'node:path';
import { alertMessage, alertView } from '@vivarium/contract';
import Type, { type Static } from 'typebox';
import { fits } from '../../base/fits.ts';
import { readStored } from '../../storage/files/read-stored.ts';
import { replaceFile } from '../../storage/files/replace-file.ts';

const VERSION = 1;

const shape = Type.Object({
  /** Alerts that are still firing. `toldMs` is the time of the last message that was sent about the alert. */
  firing: Type.Array(Type.Object({ alert: alertView, toldMs: Type.Number() })),
  /** Newest first. */
  messages: Type.Array(alertMessage),
  /** Hourly samples of the znode count, oldest first. */
  znodes: Type.Array(Type.Object({ atMs: Type.Number(), count: Type.Number() })),
});
export type StoredAlerts = Static<typeof shape>;

/** File with the state of the alerts, in the folder of an ensemble. */
export class AlertsFile {
  readonly #path: string;

  constructor(folder: string) {
    this.#path = join(folder, 'alerts.json');
  }

  /** Returns an empty state if the file is missing or this version cannot parse it. */
  async read(): Promise<StoredAlerts> {
    const none = { firing: [], messages: [], znodes: [] };
    const text = await readStored(this.#path);
    if (text === null) return none;
    try {
      const { version, ...stored } = JSON.parse(text) as Record<string, unknown>;
      return version === VERSION && fits(shape, stored) ? stored : none;
    } catch {
      return none;
    }
  }

  /** Saves the alert state. Write errors are ignored; the state is then lost when the process exits. */
  async write(stored: StoredAlerts): Promise<void> {
    await replaceFile(this.#path, JSON.stringify({ version: VERSION, ...stored })).catch(() => undefined);
  }
}
