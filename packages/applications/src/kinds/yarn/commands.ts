export const STATES = 'yarn rmadmin -getAllServiceState';

/** Returns null for a znode that is no application, such as `HIERARCHIES`. */
export const removeApplication = (id: string): string | null =>
  /^application_\d+_\d+$/.test(id) ? `yarn resourcemanager -remove-application-from-state-store ${id}` : null;
