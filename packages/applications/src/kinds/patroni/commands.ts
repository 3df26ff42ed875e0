import { shellWord } from '@vivarium/jute';

export const SHOW_CONTROL_DATA = "pg_controldata DATA_DIR | grep -E 'cluster state|TimeLineID'";

/**
 * Returns a command for the cluster at `NAMESPACE/SCOPE`, or at `NAMESPACE/SCOPE/GROUP` with Citus (ctl.py). A member's
 * configuration file gives it the ensemble and the namespace.
 */
export function patronictl(verb: 'list' | 'remove', root: string): string {
  const names = root.split('/').slice(1);
  const group = names.length > 2 && /^\d+$/.test(names.at(-1) ?? '') ? ` --group ${names.pop()}` : '';
  return `patronictl -c PATRONI_YML ${verb} ${shellWord(names.at(-1) ?? '')}${group}`;
}
