import { join } from 'node:path';
import { hex64 } from '@vivarium/jute';
import { nullIf } from '@vivarium/platform';
import Type from 'typebox';
import { StoredFileError } from '../../base/faults.ts';
import { JsonFile } from '../../storage/files/json-file.ts';
import type { OwnSessions } from './own-sessions.ts';

const schema = Type.Object({ sessions: Type.Array(Type.String({ pattern: '^0x[0-9a-f]+$' })) });

/**
 * Stores which of the dashboard's sessions are open, and gives `own` those that the earlier run has left, so that their
 * expiry is not taken for that of a client. Returns a function that waits for the last write and ends the storing.
 * @param directory folder of the file; null to store nothing
 */
export async function storeOwnSessions(
  own: OwnSessions,
  directory: string | null,
): Promise<() => Promise<void>> {
  if (directory === null) return async () => {};
  const file = new JsonFile(join(directory, 'own-sessions.json'), { version: 1, schema });
  const stored = await file.read().catch(nullIf(StoredFileError));
  own.continueWith(stored?.sessions.map(BigInt) ?? []);
  let saving = Promise.resolve();
  let isWaiting = false;
  // The changes during one write share the next.
  own.onUnclosed = () => {
    if (isWaiting) return;
    isWaiting = true;
    saving = saving.then(() => {
      isWaiting = false;
      return file.save({ sessions: [...own.unclosed].map((id) => hex64(id)) });
    });
  };
  return () => {
    own.onUnclosed = () => {};
    return saving;
  };
}
