import type { Procedure } from '@vivarium/contract';
import { marginOf } from '@vivarium/timeline';
import { diagnostic } from '../../engine/diagnostic-command.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember, namesOf } from '../../engine/subjects.ts';
import { apacheRelease } from '../../facts/releases.ts';
import { isServing, status } from '../../facts/status.ts';
import { type StoredFiles, storedFiles } from '../../facts/stored-files.ts';
import { localize } from './localize.ts';

/** More than the epoch files, and less than any snapshot. */
const SNAPSHOT_BYTES_MIN = 64;
/** Apache keeps at least this much padding at the end of a log. */
const LOG_BYTES_MIN = 4_096;
/** A znode takes more than this even in a compressed snapshot. */
const ZNODE_BYTES_MIN = 2;
/** The size of a new log, unless `preAllocSize` is set. No command reports that setting. */
const USUAL_LOG_BYTES = 64 * 2 ** 20;
const LOG_HEADER_BYTES = 16;
/** A snapshot takes this much for a znode beside its path and value. */
const ZNODE_BYTES = 76;
const USUAL_SNAPSHOTS_MAX = 10;

/** Some releases swap the two sizes, and one folder for both is counted twice, so neither is judged by its name. */
function areTooSmall({ dataBytes, logBytes, hasLogged, znodes }: StoredFiles): boolean {
  const [smaller, larger] = [Math.min(dataBytes, logBytes), Math.max(dataBytes, logBytes)];
  // A member that has just copied its tree rightly has no log.
  if (!hasLogged) return larger < SNAPSHOT_BYTES_MIN;
  return smaller < SNAPSHOT_BYTES_MIN || larger < Math.max(LOG_BYTES_MIN, ZNODE_BYTES_MIN * znodes);
}

/** Whether a single folder has no room for a usual log, and snapshots alone would explain its size. */
function mayLackLogs({ dataBytes, logBytes, hasLogged, znodes, treeBytes }: StoredFiles): boolean {
  const snapshotsBytes = USUAL_SNAPSHOTS_MAX * (treeBytes + ZNODE_BYTES * znodes);
  return hasLogged && dataBytes === logBytes && logBytes < Math.min(USUAL_LOG_BYTES, snapshotsBytes);
}

function growthsOf({ logSizes = [] }: StoredFiles): number[] {
  return logSizes.map((size, index) => size - (logSizes[index - 1] ?? size));
}

/** Whether a log has grown by a low `preAllocSize`, which is a whole number of KiB. */
function hasSmallLogs(files: StoredFiles): boolean {
  return growthsOf(files).some((growth) => growth > 0 && growth < USUAL_LOG_BYTES && growth % 1_024 === 0);
}

/** Whether a low `preAllocSize` cannot explain a folder: it is smaller than the tree, or has lost logs of the usual size. */
function looksEmptied(files: StoredFiles): boolean {
  const areUsualLogs = (bytes: number): boolean =>
    bytes > 0 && bytes % USUAL_LOG_BYTES <= LOG_HEADER_BYTES * Math.floor(bytes / USUAL_LOG_BYTES);
  return files.logBytes < files.treeBytes || growthsOf(files).some((growth) => areUsualLogs(-growth));
}

export const filesMissing = defineRule({
  id: 'files-missing',
  area: 'data',
  level: 'now',
  title: localize((t) => t.title),
  when: 'an Apache ZooKeeper member is serving requests, but its data directories are too small to contain its tree',
  command: 'ls -l DATA_DIR/version-2 DATA_LOG_DIR/version-2',
  needs: { status },
  uses: { storedFiles },
  check({ status, storedFiles: all = [] }, { gapsOf }) {
    const candidates = status.members.filter(
      ({ version, isShared }) => !isShared && apacheRelease(version) !== null,
    );
    if (candidates.length === 0) return { isUnused: true };
    const serving = candidates.filter(isServing).map(({ address }) => address);
    const stored = all.filter(({ member }) => serving.includes(member.address));
    const emptied = stored.filter(areTooSmall);
    const small = stored.filter(
      (each) => !emptied.includes(each) && mayLackLogs(each) && (looksEmptied(each) || !hasSmallLogs(each)),
    );
    const undecided = small
      .filter((each) => !looksEmptied(each))
      .map(({ member: { name } }) => ({
        code: 'undecided',
        reason: localize((t) => t.undecided(name)),
        members: [name],
        withholdsVerdict: true,
      }));
    const gaps = [...gapsOf(storedFiles), ...undecided];
    const doubts = small.filter(looksEmptied).map(({ member, logBytes }) => ({
      ...aboutMember(member),
      level: 'soon' as const,
      texts: localize((t) => t.doubt(member.name, logBytes)),
      ...diagnostic('ls version-2/log.*'),
    }));
    const members = emptied.map(({ member }) => member);
    const [only, ...more] = members;
    if (only === undefined) return { findings: doubts, gaps };
    const texts = localize((t) =>
      t.found(
        namesOf(members),
        emptied.map(({ member, dataBytes, logBytes }) => t.sizes(member.name, dataBytes, logBytes)),
      ),
    );
    const about = more.length === 0 ? aboutMember(only) : aboutEnsemble(members);
    const units = members.map(({ name }) => name);
    const isSpare = members.length === 1 && (marginOf(status.standing.verdict) ?? 0) > 0;
    const procedure: Procedure = isSpare ? 'replace' : 'restore';
    const urgent = { ...about, isSummary: true, units, texts, procedure };
    return { findings: [urgent, ...doubts], gaps };
  },
});
