import { bytes, count, type FindingText, plural, span } from '@vivarium/base';
import type { MemberComparison, MemberDifference } from '../../facts/compare-members.ts';
import type { DivergenceSign } from '../../facts/data-signs.ts';

type Differing = {
  /** Null if no majority shows which member is wrong. */
  readonly name: string | null;
  readonly sign: DivergenceSign | undefined;
  readonly named: readonly MemberDifference[];
  readonly n: number;
  readonly comparison: MemberComparison | null;
  readonly isSure: boolean;
};

const WHAT = { existence: 'exists only on some members', data: 'different data', stat: 'different Stat' };

function signText(sign: DivergenceSign): string {
  if (sign.kind === 'hash') return `The digests of the trees differ at zxid 0x${sign.zxid}.`;
  if (sign.kind === 'counts') return `The znode counts differ at zxid ${sign.zxid}: ${sign.counts}.`;
  return `${plural(sign.n, 'recent transaction')} did not match the leader’s digest.`;
}

export const en = {
  backup: {
    title: 'A recent backup is verified',
    summary: (ms: number) => `${span(ms, 'en')} old`,
    first: 'The first backup is not finished yet.',
    found: (
      kind: 'missing' | 'old' | 'failed',
      last: string | null,
      store: string,
      cause: string | null,
    ): FindingText => ({
      text: {
        missing: 'There is no verified backup',
        old: 'The last verified backup is too old',
        failed: 'The last backup failed',
      }[kind],
      evidence:
        [cause ?? [], last === null ? [] : `The last verified one is from ${last}.`].flat().join(' ') ||
        'None has finished.',
      source: `backups in ${store}`,
      consequence:
        'If the data is lost, whatever was written since the last verified backup cannot be restored.',
      fix: 'Remove the cause, then choose Back up now on the Backups page. The schedule also tries again by itself.',
    }),
    changed: (evidence: string, store: string): FindingText => ({
      text: 'The last backup does not hold the earlier tree',
      evidence,
      source: `backups in ${store}`,
      consequence:
        'If this is a loss of data, the new backups cannot repair it. The retention keeps the earlier ones.',
      fix: 'Open the last good backup on the Backups page, and compare it with the tree. If the change is intended, accept the new tree there.',
    }),
    damaged: (ids: readonly string[], store: string): FindingText => ({
      text: ids.length === 1 ? '1 stored backup is damaged' : `${ids.length} stored backups are damaged`,
      evidence: `Damaged since they were verified: ${ids.slice(0, 5).join(', ')}${ids.length > 5 ? ', …' : ''}.`,
      source: `backups in ${store}`,
      consequence:
        'They or their transactions cannot be restored, and whatever changed them may change other backups too.',
      fix: 'Check the storage. vivarium backup --verify reads all backups again, and the Backups page marks the damaged ones.',
    }),
    manifests: (ids: readonly string[], store: string): FindingText => ({
      text: `The backup storage has ${ids.length === 1 ? '1 damaged manifest' : `${ids.length} damaged manifests`}`,
      evidence: `Backups with a damaged manifest: ${ids.slice(0, 5).join(', ')}${ids.length > 5 ? ', …' : ''}. If ensembles share this storage, they may belong to another one.`,
      source: `backups in ${store}`,
      consequence: 'These backups are not listed, and whatever changed them may change other backups too.',
      fix: 'Check the storage, and put manifest.json back from a copy. Otherwise delete such a backup there once its ensemble has a newer one.',
    }),
    late: (last: string | null, cause: string | null, store: string): FindingText => ({
      text: 'The transactions in the place of the backups are late',
      evidence:
        `${last === null ? 'None was copied since Vivarium started.' : `They were last complete at ${last}.`} ${cause ?? ''}`.trim(),
      source: `backups in ${store}`,
      consequence: 'If this machine is lost together with the ensemble, later moments cannot be restored.',
      fix: 'Remove the cause. Vivarium then copies what the history of the tap still holds.',
    }),
  },
  dataLost: {
    title: 'The tree is the same as before',
    summary: (ms: number) => `watched for ${span(ms, 'en')}`,
    found: (expected: string, found: string): FindingText => ({
      text: 'The data is lost or replaced: the servers hold another tree than before',
      evidence: `Vivarium had seen zxid ${expected}; this tree was found at zxid ${found}.`,
      source: 'zxid and znodes, compared on reconnecting',
      consequence:
        'Earlier znodes may be gone. Clients that saw a later zxid are refused until they restart.',
      fix: 'Check whether the servers started without their volume, or on another folder: the earlier tree may still be there, or in a backup. Whatever is written from now on is not in that tree. If the change was intended, accept the new tree in the banner. This shows which folders a server uses:',
    }),
  },
  dataDiffers: {
    title: 'Members hold the same data',
    comparing: 'The znodes are being compared.',
    undecided: (names: string, znodes: number | undefined) =>
      `No digest at a shared zxid is known for ${names}. ${
        znodes === undefined
          ? '"Check now" and vivarium doctor compare znodes instead.'
          : `${plural(znodes, 'znode')} were equal, but not all could be read at every member.`
      }`,
    found: ({ name, sign, named, n, comparison, isSure }: Differing): FindingText => ({
      text: `The data of ${name ?? 'the members'} ${isSure ? 'differs' : 'may differ'}${name === null ? '' : ' from the other members'}${
        named[0] === undefined ? '' : `: ${named[0].path}${n > 1 ? ` and ${count(n - 1)} more` : ''}`
      }`,
      evidence: [
        sign && signText(sign),
        n > 0 &&
          `Read three times, with syncs between: ${named.map(({ path, what }) => `${path} (${WHAT[what]})`).join(', ')}.`,
        comparison &&
          `${comparison.isWhole ? 'All' : 'A part of the tree,'} ${plural(comparison.znodes, 'znode')}${comparison.isWhole ? '' : ','} compared${n > 0 ? '' : ' without a difference'}.`,
      ]
        .filter(Boolean)
        .join(' '),
      source: [
        sign && { hash: 'hash', counts: 'srvr', mismatches: 'mntr (digest_mismatches_count)' }[sign.kind],
        comparison && 'reads at each member',
      ]
        .filter(Boolean)
        .join(', '),
      consequence: isSure
        ? 'What a client reads depends on its member, and an election can make the wrong data the truth.'
        : 'If znodes differ, what a client reads depends on its member.',
      fix: 'Export the tree from each member, and compare the exports. Find out which member is right before you restart any: an election can spread the wrong data.',
    }),
  },
  zxidRollover: {
    title: 'zxid counter',
    found: (v: {
      zxid: string;
      left: number;
      perSecond: number;
      spanMs: number;
      leftMs: number;
    }): FindingText => ({
      text: Number.isFinite(v.leftMs)
        ? `The zxid counter runs out in an estimated ${span(v.leftMs, 'en')}`
        : 'The zxid counter is nearly used up',
      evidence: `At zxid ${v.zxid}, ${plural(v.left, 'transaction')} of this epoch are left.${
        v.perSecond > 0
          ? ` The rate over ${span(v.spanMs, 'en')} was ${v.perSecond.toFixed(1)} a second.`
          : ''
      }`,
      source: 'srvr (low 32 bits of the zxid)',
      consequence: 'At the rollover the leader forces an election: writes stop, and all clients reconnect.',
      fix: 'The counter begins at 0 after each election. An election at a quiet time, while all members serve, costs less than the forced one.',
    }),
  },
  noPurge: {
    title: 'Old files have not piled up',
    found: (v: {
      name: string;
      total: number;
      kept: number;
      written: number;
      treeBytes: number;
      perDay: number;
    }): FindingText => ({
      text: `Snapshots and logs pile up on ${v.name}: ${bytes(v.total)} for a tree of ${bytes(v.treeBytes)}`,
      evidence: `That amounts to an estimated ${plural(v.kept, 'snapshot')}, and no purge was seen.${
        v.written > 0 ? ` It has written ${count(v.written)} since its start.` : ''
      }${v.perDay > 0 ? ` At the current rate the files grow by ${bytes(v.perDay)} a day.` : ''}`,
      source: 'dirs, mntr',
      consequence:
        'Without purging the disk fills up, and the member stops. It does not report its free space.',
      fix: 'Unless another job deletes old files, zoo.cfg should have autopurge.purgeInterval=1. Never delete logs by hand. Before 3.6, a purge can delete the last snapshot that loads, so check the files with "vivarium open" first.',
    }),
  },
  temporaryFolder: {
    title: 'Data in a permanent folder',
    found: (name: string, lines: string): FindingText => ({
      text: `${name} keeps its data in a temporary folder`,
      evidence: `${lines}.`,
      source: 'conf',
      consequence: 'A reboot or a clean-up job can delete it.',
      fix: 'The data should be in a folder that survives a reboot. A server that is pointed at another folder starts without its data, unless the files were copied there while it was stopped.',
    }),
  },
  smallHeap: {
    title: 'The tree fits the heap',
    found: (v: {
      name: string;
      percent: number;
      znodes: number;
      data: number;
      heap: number;
    }): FindingText => ({
      text: `The tree needs an estimated ${count(v.percent)} % of the heap of ${v.name}`,
      evidence: `${plural(v.znodes, 'znode')} hold ${bytes(v.data)}; the heap is limited to ${bytes(v.heap)}.`,
      source: 'mntr, envi',
      consequence: 'Garbage collections get longer, and the member can run out of memory.',
      fix: 'The heap (-Xmx) should hold the tree three times. If a subtree keeps growing, a larger heap only buys time.',
    }),
  },
};
