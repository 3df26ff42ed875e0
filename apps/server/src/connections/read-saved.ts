import { join } from 'node:path';
import { ConfigError } from '@vivarium/config';
import { SAVED_CONNECTIONS } from '@vivarium/platform';
import type { ConnectionDescription } from '../source/connection/connection-description.ts';
import { SharedList } from '../storage/files/shared-list.ts';
import { describeSaved } from './describe-saved.ts';
import { recordsNameOf, type StoredConnection, storedConnection } from './stored-connection.ts';

export const savedFile = (dataDir: string): SharedList<typeof storedConnection> =>
  new SharedList(join(dataDir, SAVED_CONNECTIONS), storedConnection, false);

/** Earlier releases stored no options and used no AdminServer, so it must not get their login without an edit. */
export function savedIn(file: SharedList<typeof storedConnection>): StoredConnection[] {
  return file.usableEntries().map((stored) => ({ options: { adminPort: 0 }, ...stored }));
}

/** Describes a saved connection, with the name of its records. @throws ConfigError */
export async function describeStored(
  stored: StoredConnection,
  ownPorts: readonly number[],
): Promise<ConnectionDescription> {
  const description = await describeSaved(stored, ownPorts);
  if (description === null) throw new ConfigError(`${stored.connect} has no allowed address`);
  return { ...description, name: recordsNameOf(stored) };
}
