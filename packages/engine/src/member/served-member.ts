import type { SessionId } from '@vivarium/jute';
import type { ConnectionView, MemberView, QuotaView, SessionView, WatchView } from '../ports/view.ts';
import { treeDigest } from '../tree/digest.ts';
import { quotaTotals } from './quota-totals.ts';
import type { Service } from './service.ts';
import type { LoginResult } from './service-views.ts';

/** Base class of all members: exposes state and statistics for four-letter commands, metrics and the dashboard. */
export abstract class ServedMember {
  protected abstract readonly service: Service;

  abstract view(): MemberView;

  connectionViews(): ConnectionView[] {
    return this.service.views.connectionViews();
  }

  sessionViews(): SessionView[] {
    return this.service.views.sessionViews();
  }

  /** Returns the sessions that watch each path (data watches only, as in `wchp`). */
  watchesByPath(): Map<string, SessionId[]> {
    return this.service.views.watchesByPath();
  }

  /** Returns the paths that each session watches (data watches only, as in `wchc`). */
  watchesBySession(): Map<SessionId, string[]> {
    return this.service.views.watchesBySession();
  }

  /** Returns watches of every kind; `wchc` and `wchp` list data watches only. */
  watchViews(): WatchView[] {
    return this.service.views.watchViews();
  }

  /** Returns the ephemerals of each session that has any. */
  ephemerals(): Map<SessionId, string[]> {
    return this.service.views.ephemerals();
  }

  /** Returns the quotas by top-level znode. Reads all of /zookeeper/quota, so it is not part of `view`. */
  quotaViews(): QuotaView[] {
    return quotaTotals(this.service.tree);
  }

  /** Computes the digest of the whole tree, to compare members while no writes are in flight. */
  treeDigest(): bigint {
    return treeDigest(this.service.tree);
  }

  /** Checks that credentials grant every permission on "/", as the `snapshot` command requires. Needs no session. */
  checkAdministrator(scheme: string, data: Uint8Array | null, address: string): LoginResult {
    return this.service.views.checkAdministrator(scheme, data, address);
  }

  /** Resets the server statistics (four-letter command `srst`). */
  resetStatistics(): void {
    this.service.views.resetStatistics();
  }

  /** Resets the statistics of all connections (four-letter command `crst`). */
  resetConnectionStatistics(): void {
    this.service.views.resetConnectionStatistics();
  }
}
