import { defineRule, type Found } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { conf } from '../../facts/commands.ts';
import { notReported, status } from '../../facts/status.ts';
import { say } from './say.ts';

/** The last two are Keeper's. */
const FOLDERS = ['dataDir', 'dataLogDir', 'snapshot_storage_path', 'log_storage_path'];
const TEMPORARY = /^(\/private)?(\/var)?\/tmp\/|^\/dev\/shm\/|^[a-z]:\\(tmp|temp)\\/i;

export const temporaryFolder = defineRule({
  id: 'temporary-folder',
  level: 'advice',
  title: say((t) => t.temporaryFolder.title),
  when: 'a member keeps snapshots or logs in `/tmp` or a similar folder',
  needs: { status, conf },
  check({ status: { members }, conf }) {
    if (members.every(({ embedded }) => embedded)) return { isUnused: true };
    const found = conf.flatMap(({ member, value }): Found[] => {
      const names = FOLDERS.filter((name) => TEMPORARY.test(value.get(name) ?? ''));
      if (names.length === 0) return [];
      const lines = names.map((name) => `${name}=${value.get(name)}`).join(', ');
      const words = say((t) => t.temporaryFolder.found(member.name, lines));
      const copy = names.map((name) => `${name}=/var/lib/zookeeper${/log/i.test(name) ? '/log' : ''}`);
      return [{ ...aboutMember(member), words, copy: copy.join('\n') }];
    });
    const silent = conf.flatMap(({ member, value }) =>
      FOLDERS.some((name) => value.has(name)) ? [] : member,
    );
    return { found, gaps: notReported('dataDir', silent) };
  },
});
