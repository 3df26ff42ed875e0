import { isWithin } from '@vivarium/jute';
import { openOutline } from '../features/outline/open-outline.ts';
import { type AttentionDeps, openAttention } from '../health/attention/open-attention.ts';
import { actionNotice } from '../history/notices/action-notice.ts';
import type { MemberNotices } from '../history/notices/member-notices.ts';
import { Notices } from '../history/notices/notices.ts';
import type { AuditLog } from '../storage/audit/audit-log.ts';
import type { EnsembleState } from '../storage/state/ensemble-state.ts';

export interface OverviewDeps extends AttentionDeps {
  readonly audit: AuditLog;
  readonly members: MemberNotices;
  /** Name that identifies this ensemble in audit records. */
  readonly connection: string;
  readonly state: EnsembleState;
  readonly wallMs: () => number;
}

/** Data that only the Overview shows: the outline of the tree, problems, and important events. */
export interface Overview {
  /** Called when a page starts to show the Overview. */
  look(): void;
  close(): Promise<void>;
}

export async function openOverview(deps: OverviewDeps): Promise<Overview> {
  const { watch, applications, recipes, audit, members, connection, state, wallMs } = deps;
  const { hub, viewModel } = watch;
  const outline = openOutline(watch, applications, recipes, wallMs);
  const attention = openAttention(deps);
  const notices = await Notices.open({
    hub,
    members,
    dir: state.dir,
    // Skip configuration znodes of a recognised application such as Solr, because they change constantly. The state of
    // a Solr collection is one example.
    recipes: () =>
      recipes
        .latestBelow('/')
        .filter(
          ({ path, facts }) =>
            facts.kind !== 'configuration' || !applications.lastOwned.some((root) => isWithin(path, root)),
        ),
  });
  const stopListening = audit.listen((action) => {
    if (action.connection === connection) notices.add(actionNotice(action, viewModel.nameOf));
  });
  return {
    look() {
      outline.look();
      attention.look();
      notices.look();
    },
    async close() {
      stopListening();
      outline.close();
      attention.close();
      await notices.close();
    },
  };
}
