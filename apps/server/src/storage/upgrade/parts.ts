// The files of this directory convert what earlier releases stored to today's types, before a schema checks it. Data in
// today's format stays unchanged, and so does a part of the wrong type, which the schema then rejects.

import type { JsonObject } from '@vivarium/base';

type Upgrade = (stored: unknown) => unknown;

/** Converts the named fields, if the object has them. */
export function upgradeFields(stored: JsonObject, upgrades: Readonly<Record<string, Upgrade>>): JsonObject {
  const fields = Object.entries(upgrades).filter(([name]) => name in stored);
  return { ...stored, ...Object.fromEntries(fields.map(([name, upgrade]) => [name, upgrade(stored[name])])) };
}

export function upgradeObject(upgrade: (stored: JsonObject) => JsonObject): Upgrade {
  return (stored) =>
    typeof stored === 'object' && stored !== null && !Array.isArray(stored)
      ? upgrade(stored as JsonObject)
      : stored;
}

export function upgradeList(upgrade: (stored: JsonObject) => JsonObject): Upgrade {
  return (stored) => (Array.isArray(stored) ? stored.map(upgradeObject(upgrade)) : stored);
}
