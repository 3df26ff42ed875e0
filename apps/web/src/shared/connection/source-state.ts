import type { DataSourceView } from '@vivarium/contract';
import type { useConnectionTexts } from './en.ts';

/** Returns by how many seconds a data source is behind the leader; null if it is not. */
export function secondsBehind({ reason }: DataSourceView): number | null {
  return reason?.code === 'tapBehind' ? reason.seconds : null;
}

/** Returns the state of a data source in a few words. */
export function stateName(source: DataSourceView, t: ReturnType<typeof useConnectionTexts>): string {
  const seconds = secondsBehind(source);
  return seconds === null ? t(`state.${source.state}`) : t('state.behind', { seconds });
}
