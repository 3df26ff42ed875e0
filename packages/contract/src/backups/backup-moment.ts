const PREFIX = 'backup:';

/** Returns the moment that selects a backup wherever a request or a page address takes `at`. */
export function backupMoment(id: string): string {
  return PREFIX + id;
}

/** Returns the id of the backup that a moment selects; null for a zxid or a time. */
export function backupOfMoment(at: string): string | null {
  return at.startsWith(PREFIX) ? at.slice(PREFIX.length) : null;
}
