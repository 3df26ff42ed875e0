import { HOUR_MS } from '@vivarium/timeline';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember, namesOf } from '../../engine/subjects.ts';
import { apacheRelease, isOurs, isWithin, releaseOrdinal } from '../../facts/releases.ts';
import { status, unansweredGaps } from '../../facts/status.ts';
import { LISTED_IN, LOSES_DATA, OLDEST_SUPPORTED, VULNERABILITIES } from './known-faults.ts';
import { localize } from './localize.ts';

const lineOf = (release: string): number => Math.floor(releaseOrdinal(release) / 1_000);

export const badVersion = defineRule({
  id: 'bad-version',
  area: 'security',
  level: 'soon',
  title: localize((t) => t.badVersion.title),
  when: `a member runs ${LOSES_DATA} or an older release line than another member; Advice if its release is unsupported, vulnerable or outdated (as of ${LISTED_IN})`,
  alert: { forMs: HOUR_MS, resolveAfterMs: 60_000 },
  command: 'https://zookeeper.apache.org/releases.html',
  procedure: 'restart',
  needs: { status },
  check({ status: { members } }) {
    const candidates = members.filter(({ version, embedded }) => !embedded && !isOurs(version));
    if (candidates.length === 0) return { isUnused: true };
    const releases = [...new Set(candidates.flatMap(({ version }) => apacheRelease(version) ?? []))];
    const [newest = ''] = releases.sort((a, b) => releaseOrdinal(b) - releaseOrdinal(a));
    const findings = releases.flatMap((release): FindingDraft[] => {
      const running = candidates.filter(({ version }) => apacheRelease(version) === release);
      const faults = {
        losesData: release === LOSES_DATA,
        newer: release === newest ? null : newest,
        isUnsupported: releaseOrdinal(release) < releaseOrdinal(OLDEST_SUPPORTED),
        cves: Object.entries(VULNERABILITIES).flatMap(([id, ranges]) =>
          isWithin(release, ranges) ? id : [],
        ),
      };
      if (!faults.losesData && faults.newer === null && !faults.isUnsupported && faults.cves.length === 0)
        return [];
      const [only] = running;
      return [
        {
          ...(only !== undefined && running.length === 1 ? aboutMember(only) : aboutEnsemble(running)),
          key: release,
          level: faults.losesData || lineOf(release) < lineOf(newest) ? 'soon' : 'advice',
          texts: localize((t) => t.badVersion.found({ names: namesOf(running), release, ...faults })),
        },
      ];
    });
    const unknown = candidates.filter(({ version }) => version === null);
    const others = candidates.filter(({ version }) => version !== null && apacheRelease(version) === null);
    const unlisted =
      others.length === 0
        ? []
        : [{ code: 'unlisted', reason: localize((t) => t.badVersion.unlisted(namesOf(others))) }];
    return {
      findings,
      gaps: [...unansweredGaps('srvr', unknown), ...unlisted],
      summary: localize((t) => t.badVersion.passed(newest)),
    };
  },
});
