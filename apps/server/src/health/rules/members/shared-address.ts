import { defineRule } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';

export const sharedAddress = defineRule({
  id: 'shared-address',
  area: 'quorum',
  level: 'advice',
  title: localize((t) => t.sharedAddress.title),
  when: 'multiple servers respond at one address, for example behind a load balancer',
  command: 'getent ahosts HOST',
  needs: { status },
  check: ({ status: { members } }) => ({
    // It can take many polls to notice, so the rule never claims to have passed.
    isUnused: true,
    findings: members
      .filter(({ isShared }) => isShared)
      .map((member) => ({
        ...aboutMember(member),
        texts: localize((t) => t.sharedAddress.found(member.address)),
      })),
  }),
});
