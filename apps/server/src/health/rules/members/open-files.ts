import { measured } from '../../engine/measured.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { metric, mntr } from '../../facts/mntr.ts';
import { notReported } from '../../facts/status.ts';
import { localize } from './localize.ts';

/** From this percentage on, the next clients may be refused. */
const FULL = 98;

export const openFiles = defineRule({
  id: 'open-files',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.openFiles.title),
  when: 'the percentage of file descriptors that a member uses exceeds the limit',
  limit: 85,
  alert: { forMs: 60_000, resolveAfterMs: 300_000 },
  command: "grep 'open files' /proc/$(pgrep -f QuorumPeerMain)/limits",
  procedure: 'restart',
  needs: { mntr },
  check({ mntr }, { limit }) {
    const uses = mntr.flatMap(({ member, value }) => {
      const open = metric(value, 'open_file_descriptor_count');
      const most = metric(value, 'max_file_descriptor_count');
      return open === null || !most ? [] : [{ member, open, most, percent: (100 * open) / most }];
    });
    const findings = uses
      .filter(({ percent }) => percent > limit)
      .map(
        ({ member, ...use }): FindingDraft => ({
          ...aboutMember(member),
          level: use.percent >= FULL ? 'now' : 'soon',
          value: Math.round(use.percent),
          texts: localize((t) => t.openFiles.found({ name: member.name, ...use })),
        }),
      );
    const others = mntr.flatMap(({ member }) => (uses.some((each) => each.member === member) ? [] : member));
    const most = Math.max(0, ...uses.map(({ percent }) => percent));
    return {
      findings,
      gaps: notReported('open_file_descriptor_count', others),
      ...measured(most, limit, '%'),
    };
  },
});
