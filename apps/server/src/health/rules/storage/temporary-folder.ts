import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { conf } from '../../facts/commands.ts';
import { notReported, status } from '../../facts/status.ts';
import { permanentFolders } from '../../fixes/data-folders.ts';
import { confOf, isWorking, layoutOf } from '../../fixes/situation.ts';
import { wanting } from '../../fixes/steps.ts';
import { say } from './say.ts';

const KEEPERS = ['snapshot_storage_path', 'log_storage_path'];
const FOLDERS = ['dataDir', 'dataLogDir', ...KEEPERS];
const TEMPORARY = /^((\/private)?(\/var)?\/tmp|\/dev\/shm|[a-z]:\\(tmp|temp))([/\\]|$)/i;

const isTemporary = (folder: string): boolean => TEMPORARY.test(folder);

export const temporaryFolder = defineRule({
  id: 'temporary-folder',
  level: 'advice',
  title: say((t) => t.temporaryFolder.title),
  when: 'a member keeps snapshots or logs in `/tmp` or a similar folder',
  needs: { status, conf },
  check({ status: { members }, conf }) {
    if (members.every(({ embedded }) => embedded)) return { isUnused: true };
    const found = members.flatMap((member): FindingDraft[] => {
      const layout = layoutOf(conf, member);
      const keepers = KEEPERS.map((name) => [name, confOf(conf, member)?.get(name)] as const);
      const lines = [...Object.entries(layout ?? {}), ...keepers].flatMap(([name, folder]) =>
        folder && isTemporary(folder) ? `${name}=${folder}` : [],
      );
      if (lines.length === 0) return [];
      const words = say((t) => t.temporaryFolder.found(member.name, lines.join(', ')));
      const goal =
        layout !== null && isWorking(member) ? permanentFolders(member, layout, isTemporary) : null;
      return [{ ...aboutMember(member), ...wanting(words, goal) }];
    });
    const silent = conf.flatMap(({ member, value }) =>
      FOLDERS.some((name) => value.has(name)) ? [] : member,
    );
    return { found, gaps: notReported('dataDir', silent) };
  },
});
