import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { conf } from '../../facts/commands.ts';
import { notReported, status } from '../../facts/status.ts';
import { localize } from './localize.ts';

const FOLDERS = ['dataDir', 'dataLogDir', 'snapshot_storage_path', 'log_storage_path'];
const TEMPORARY = /^((\/private)?(\/var)?\/tmp|\/dev\/shm|[a-z]:\\(tmp|temp))([/\\]|$)/i;

const isTemporary = (folder: string): boolean => TEMPORARY.test(folder);

export const temporaryFolder = defineRule({
  id: 'temporary-folder',
  area: 'data',
  level: 'advice',
  title: localize((t) => t.temporaryFolder.title),
  when: 'a member stores snapshots or logs in `/tmp` or a similar directory',
  command: "grep '^data' zoo.cfg",
  procedure: 'restart',
  needs: { status, conf },
  check({ status: { members }, conf }) {
    if (members.every(({ embedded }) => embedded)) return { isUnused: true };
    const findings = members.flatMap((member): FindingDraft[] => {
      const settings = conf.find((each) => each.member.address === member.address)?.value;
      // `conf` appends version-2, and prints dataLogDir even if it is not set.
      const folders = FOLDERS.map((name) => settings?.get(name)?.replace(/[/\\]version-2$/, '') ?? '');
      const lines = folders.flatMap((folder, index) =>
        isTemporary(folder) && folders.indexOf(folder) === index ? `${FOLDERS[index]}=${folder}` : [],
      );
      if (lines.length === 0) return [];
      const texts = localize((t) => t.temporaryFolder.found(member.name, lines.join(', ')));
      return [{ ...aboutMember(member), texts }];
    });
    const silent = conf.flatMap(({ member, value }) =>
      FOLDERS.some((name) => value.has(name)) ? [] : member,
    );
    return { findings, gaps: notReported('dataDir', silent) };
  },
});
