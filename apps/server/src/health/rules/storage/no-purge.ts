import { bytes, plain } from '@vivarium/base';
import { DAY_MS } from '@vivarium/timeline';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { dirs } from '../../facts/commands.ts';
import { counterIncrease, type MemberAnswer } from '../../facts/member-history.ts';
import { type Metrics, metric, mntr, summaryMetric } from '../../facts/mntr.ts';
import { apacheRelease, isWithin } from '../../facts/releases.ts';
import { notReported, status } from '../../facts/status.ts';
import { localize } from './localize.ts';

const MIB = 2 ** 20;
/** Bytes of a znode in a snapshot, without its path and data. */
const NODE_BYTES = 76;
/** Default size to which each log is preallocated. Every snapshot starts a log. */
const LOG_BYTES = 64 * MIB;
/** Files of earlier runs are not worth a finding below this size. */
const NOTABLE_BYTES = 8 * MIB;
/** These releases print each folder's size under the other's name (ZOOKEEPER-4730). */
const SWAPPED = [
  ['3.5.0', '3.8.4'],
  ['3.9.0', '3.9.2'],
] as const;

type Sizes = Readonly<Record<'dataBytes' | 'logBytes', number | null>>;

/** Equal sizes mean that snapshots and logs share a folder. */
const totalOf = ({ dataBytes, logBytes }: Sizes): number =>
  (dataBytes ?? 0) + (dataBytes === logBytes ? 0 : (logBytes ?? 0));

/**
 * Members report neither autopurge nor free space, so this estimates the number of snapshots from `dirs`. A busy member
 * can therefore be reported before its first purge.
 */
export const noPurge = defineRule({
  id: 'no-purge',
  area: 'data',
  level: 'soon',
  title: localize((t) => t.noPurge.title),
  when: 'a member’s files add up to more snapshots than the limit, with no sign of purging',
  limit: 20,
  command: "grep '^autopurge' zoo.cfg",
  procedure: 'restart',
  needs: { status, dirs, mntr },
  check({ status: { members }, dirs, mntr }, { limit }) {
    const findings: FindingDraft[] = [];
    const unsized = dirs.filter(({ value }) => value.dataBytes === null || value.logBytes === null);
    for (const sizes of dirs) {
      const member = members.find(({ id }) => id === sizes.member.id);
      const metrics = mntr.find((each) => each.member.id === member?.id);
      if (member === undefined || member.isShared || metrics === undefined || unsized.includes(sizes))
        continue;
      const release = apacheRelease(member.version);
      const pile = pileOf(sizes, metrics, release !== null && isWithin(release, SWAPPED));
      if (pile === null || pile.kept < limit) continue;
      const isGrowing = pile.written >= limit || pile.added >= 3;
      if (!isGrowing && pile.snapshotBytes < NOTABLE_BYTES) continue;
      const growth = counterIncrease(sizes, totalOf, DAY_MS);
      const perDay = growth === null ? 0 : (growth.by * DAY_MS) / growth.spanMs;
      const texts = localize((t) =>
        t.noPurge.found({ ...pile, name: member.name, total: totalOf(sizes.value), perDay }),
      );
      findings.push({
        ...aboutMember(member),
        level: isGrowing ? 'soon' : 'advice',
        value: Math.round(pile.kept),
        texts,
      });
    }
    const gaps = notReported(
      'datadir_size',
      unsized.map(({ member }) => member),
    );
    return { findings, gaps, summary: plain(bytes(Math.max(0, ...dirs.map(({ value }) => totalOf(value))))) };
  },
});

/** Estimates how many snapshots a member keeps, and has added while watched. Null if it is seen to delete files. */
function pileOf(sizes: MemberAnswer<Sizes>, metrics: MemberAnswer<Metrics>, isSwapped: boolean) {
  const totals = sizes.history.map(({ value }) => totalOf(value));
  if (totals.some((total, index) => total < 0.9 * (totals[index - 1] ?? 0))) return null;
  const snapshotsOf = (value: Sizes): number | null => (isSwapped ? value.logBytes : value.dataBytes);
  const writtenOf = (value: Metrics): number | null => summaryMetric(value, 'snapshottime', 'count');
  const dataBytes = metric(metrics.value, 'approximate_data_size') ?? 0;
  const treeBytes = Math.max(512, dataBytes + NODE_BYTES * (metric(metrics.value, 'znode_count') ?? 0));
  const grown = counterIncrease(sizes, snapshotsOf, DAY_MS);
  let eachBytes = treeBytes;
  if (sizes.value.dataBytes === sizes.value.logBytes) {
    // The folder has the logs too. Measure what a snapshot adds, if several were written just now.
    const taken = counterIncrease(metrics, writtenOf, DAY_MS);
    const isMeasured = grown !== null && grown.by > 0 && taken !== null && taken.by >= 3;
    eachBytes = isMeasured
      ? Math.max(treeBytes, (grown.by / grown.spanMs) * (taken.spanMs / taken.by))
      : treeBytes + LOG_BYTES;
  }
  const snapshotBytes = snapshotsOf(sizes.value) ?? 0;
  const retained = snapshotBytes / eachBytes;
  const written = writtenOf(metrics.value) ?? 0;
  // Far fewer than it wrote since its start means that some were deleted. Earlier ones may have been smaller.
  if (retained < written / 3) return null;
  return { kept: retained, written, added: (grown?.by ?? 0) / eachBytes, treeBytes, snapshotBytes };
}
