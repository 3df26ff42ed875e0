import { HierarchicalVerifier } from './verifier/hierarchical.ts';
import { MajorityVerifier } from './verifier/majority.ts';
import type { QuorumVerifier } from './verifier/verifier.ts';

/** One server line of a configuration. */
export interface MemberAddress {
  readonly sid: number;
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
  readonly role: 'participant' | 'observer';
  /** Client host and port, if the server line has them. */
  readonly client: { readonly host: string; readonly port: number } | null;
  /** Host and port for clients with TLS, which server lines can have from Apache 3.10 on. */
  readonly secureClient?: { readonly host: string; readonly port: number };
}

/** The members of an ensemble. Election notifications and NEWLEADER packets carry the membership as text. */
export interface Membership {
  readonly members: ReadonlyMap<number, MemberAddress>;
  /** Zxid of the reconfig that created this membership; 0 for a static configuration. */
  readonly version: number;
  /** Weight of each member, by group and server id (the group.G and weight.N lines); null for majority quorums. */
  readonly groups: ReadonlyMap<number, ReadonlyMap<number, number>> | null;
}

function bracketed(host: string): string {
  return host.includes(':') ? `[${host}]` : host;
}

function memberText({ host, quorumPort, electionPort, role, client, secureClient }: MemberAddress): string {
  const server = `${bracketed(host)}:${quorumPort}:${electionPort}:${role}`;
  const ports = [client, secureClient].map((each) => (each ? `${bracketed(each.host)}:${each.port}` : ''));
  return [server, ...ports].join(';').replace(/;+$/, '');
}

/** Returns the configuration in the format of Apache's QuorumVerifier.toString, without a final newline. */
export function membershipText({ members, version, groups }: Membership): string {
  const lines = [...members.values()].map((each) => `server.${each.sid}=${memberText(each)}`);
  for (const [group, weights] of groups ?? []) lines.push(`group.${group}=${[...weights.keys()].join(':')}`);
  for (const weights of groups?.values() ?? []) {
    for (const [sid, weight] of weights) lines.push(`weight.${sid}=${weight}`);
  }
  return [...lines, `version=${version.toString(16)}`].join('\n');
}

export function verifierOf({ members, groups }: Membership): QuorumVerifier {
  const voters = [...members.values()].filter((each) => each.role === 'participant').map((each) => each.sid);
  if (groups === null) return new MajorityVerifier(voters);
  return new HierarchicalVerifier([...groups.values()].map((weights) => ({ weights })));
}
