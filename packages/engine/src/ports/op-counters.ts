import { OpCode } from '@vivarium/jute';

/** The operations behind each `op_count_…` metric. Source: FinalRequestProcessor of Apache 3.10. */
const COUNTED: Readonly<Record<string, readonly OpCode[]>> = {
  add_watch: [OpCode.addWatch],
  check: [OpCode.check],
  check_watches: [OpCode.checkWatches],
  close_session: [OpCode.closeSession],
  create: [OpCode.create, OpCode.create2, OpCode.createContainer, OpCode.createTTL],
  create_session: [OpCode.createSession],
  delete: [OpCode.delete, OpCode.deleteContainer],
  exists: [OpCode.exists],
  get_acl: [OpCode.getACL],
  get_all_children_number: [OpCode.getAllChildrenNumber],
  get_children: [OpCode.getChildren, OpCode.getChildren2],
  get_data: [OpCode.getData],
  get_ephemerals: [OpCode.getEphemerals],
  multi: [OpCode.multi],
  multi_read: [OpCode.multiRead],
  ping: [OpCode.ping],
  reconfig: [OpCode.reconfig],
  remove_watches: [OpCode.removeWatches],
  set_acl: [OpCode.setACL],
  set_data: [OpCode.setData],
  set_watches: [OpCode.setWatches, OpCode.setWatches2],
  sync: [OpCode.sync],
  who_am_i: [OpCode.whoAmI],
};
const FIRST = OpCode.closeSession;

/** Counts the answered requests of a member's own clients by operation. */
export class OpCounters {
  private readonly counts = new Float64Array(OpCode.whoAmI - FIRST + 1);

  add(op: number): void {
    const count = this.counts[op - FIRST];
    if (count !== undefined) this.counts[op - FIRST] = count + 1;
  }

  /** Returns the counts by the names of their metrics, and their sum as `total`. */
  view(): Record<string, number> {
    const counts = Object.entries(COUNTED).map(
      ([name, ops]) =>
        [name, ops.reduce<number>((sum, op) => sum + (this.counts[op - FIRST] ?? 0), 0)] as const,
    );
    return { ...Object.fromEntries(counts), total: counts.reduce((sum, [, count]) => sum + count, 0) };
  }
}
