/**
 * Stage of a Kafka cluster's migration from ZooKeeper to KRaft.
 * - `prepared`: KRaft controllers have created `/migration`, but have not copied the metadata.
 * - `kraft`: a KRaft controller leads. The znodes stay like this after the migration has finished.
 * - `leftover`: a rollback did not delete `/migration`, so another migration would skip copying the metadata.
 */
export type KraftMigration =
  { readonly stage: 'prepared' | 'leftover' } | { readonly stage: 'kraft'; readonly epoch: number };

/**
 * Returns the stage that the data of Kafka's znodes `controller` and `migration` show; null if there is no migration.
 * Pass null for a missing znode. Source: `ControllerZNode` and `MigrationZNode` in Kafka's ZkData.scala.
 */
export function kraftMigrationOf(controller: string | null, migration: string | null): KraftMigration | null {
  const epoch = numberIn(controller, 'kraftControllerEpoch');
  if (epoch !== null && epoch >= 0) return { stage: 'kraft', epoch };
  const offset = numberIn(migration, 'kraft_metadata_offset');
  // An unreadable controller may be a KRaft controller.
  if (offset === null || (controller !== null && numberIn(controller, 'brokerid') === null)) return null;
  return { stage: offset < 0 ? 'prepared' : 'leftover' };
}

function numberIn(json: string | null, field: string): number | null {
  try {
    const value: unknown = (JSON.parse(json ?? '{}') as Record<string, unknown>)[field];
    return typeof value === 'number' ? value : null;
  } catch {
    return null;
  }
}
