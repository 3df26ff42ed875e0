import type { JsonObject } from '@vivarium/base';
import { readHighestTotal, upgradeObservation, upgradeReason, upgradeRecovery } from '@vivarium/timeline';
import { upgradeFields, upgradeList, upgradeObject } from './parts.ts';

/** Converts a line of `elections.jsonl` to today's format. */
export function upgradeElection(stored: JsonObject): JsonObject {
  return upgradeFields(stored, { record: upgradeObject(upgradeRecord) });
}

function upgradeRecord(stored: JsonObject): JsonObject {
  return upgradeFields(stored, {
    marks: upgradeList(upgradeObservation),
    clients: upgradeObject(upgradeClients),
  });
}

/** Version 1 has the highest total among these fields. It is needed only without `recovery`. */
function upgradeClients(stored: JsonObject): JsonObject {
  const { recovery, counts, laterChanges } = stored;
  const highestTotal = recovery === undefined ? (stored.highestTotal ?? readHighestTotal(stored)) : undefined;
  return upgradeFields(
    { recovery, highestTotal, counts, laterChanges },
    { recovery: upgradeObject(upgradeRecovery), laterChanges: upgradeObject(upgradeChanges) },
  );
}

function upgradeChanges(byMember: JsonObject): JsonObject {
  const upgrade = upgradeList((change) =>
    upgradeFields(upgradeObservation(change), { failure: upgradeObject(upgradeReason) }),
  );
  return Object.fromEntries(Object.entries(byMember).map(([id, changes]) => [id, upgrade(changes)]));
}
