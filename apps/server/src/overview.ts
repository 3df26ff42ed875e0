import { isWithin } from '@vivarium/client';
import { type AttentionPorts, openAttention } from './attention/open-attention.ts';
import type { AuditLog } from './audit/audit-log.ts';
import { actionNotice } from './notices/action-notice.ts';
import type { MemberNotices } from './notices/member-notices.ts';
import { Notices } from './notices/notices.ts';
import { openOutline } from './outline/open-outline.ts';
import type { EnsembleState } from './state/ensemble-state.ts';

export interface OverviewPorts extends AttentionPorts {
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

export async function openOverview(ports: OverviewPorts): Promise<Overview> {
  const { watch, applications, recipes, audit, members, connection, state, wallMs } = ports;
  const { hub, picture } = watch;
  const outline = openOutline(watch, applications, recipes, wallMs);
  const attention = openAttention(ports);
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
            facts.kind !== 'configuration' || !applications.lastOwned.some((root) => isWithin(root, path)),
        ),
  });
  const stopListening = audit.listen((action) => {
    if (action.connection === connection) notices.add(actionNotice(action, picture.nameOf));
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
