import { type FindingLink, type FindingSubject, hostOf, type MemberView } from '@vivarium/contract';

export type MemberIdentity = Pick<MemberView, 'id' | 'name' | 'address'>;

/** Returns the subject of a finding about a member, and the link to its page. One that is not polled may lack an address. */
export function aboutMember({ id, name, address }: MemberIdentity): {
  subject: FindingSubject;
  link: FindingLink;
} {
  return {
    subject: { kind: 'member', name: address || name, member: id, label: name },
    link: { page: 'ensemble', search: { member: String(id) } },
  };
}

/** Like `aboutMember`, for the host of a client's address. */
export function aboutClient(address: string): { subject: FindingSubject; link: FindingLink } {
  const name = hostOf(address);
  return { subject: { kind: 'client', name }, link: { page: 'sessions', search: { q: name } } };
}

export function aboutZnode(path: string): { subject: FindingSubject; link: FindingLink } {
  return { subject: { kind: 'znode', name: path }, link: { page: 'tree', search: { path } } };
}

export function aboutEnsemble(members: readonly MemberIdentity[]): {
  subject: FindingSubject;
  link: FindingLink;
} {
  const name = members.map((each) => each.address || each.name).join(',');
  return { subject: { kind: 'ensemble', name }, link: { page: 'ensemble', search: {} } };
}

export function namesOf(members: readonly Pick<MemberIdentity, 'name'>[]): string {
  return members.map(({ name }) => name).join(', ');
}
