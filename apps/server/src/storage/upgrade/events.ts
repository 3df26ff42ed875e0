import type { JsonObject } from '@vivarium/base';
import { upgradeReason, upgradeRecovery } from '@vivarium/timeline';
import { upgradeAlert } from './alerts.ts';
import { upgradeFields, upgradeList, upgradeObject } from './parts.ts';
import { upgradeSessionEnd } from './session-ends.ts';

const EVENT_FIELDS = { facts: upgradeObject(upgradeFacts), alert: upgradeObject(upgradeAlert) };

/** Converts a line of `events.jsonl` to today's format. */
export function upgradeEvent(stored: JsonObject): JsonObject {
  if (stored.kind === 'sessionEnded' || stored.kind === 'sessionCause') return upgradeSessionEnd(stored);
  return 'facts' in stored || 'alert' in stored ? upgradeFields(stored, EVENT_FIELDS) : stored;
}

/** Converts the content of `events.json` to today's format. */
export function upgradeEventList(stored: JsonObject): JsonObject {
  return upgradeFields(stored, { events: upgradeList(upgradeEvent) });
}

function upgradeFacts(stored: JsonObject): JsonObject {
  return upgradeFields(upgradeReason(stored), { recovery: upgradeObject(upgradeRecovery) });
}
