import type { MemberName } from '../engine/subjects.ts';
import type { Change, Read, Unread } from './goal.ts';
import { look } from './look.ts';
import { say } from './say.ts';
import { among, canSpare, except, isWorking, type Situation } from './situation.ts';
import { MAX_BUFFER_END, raiseMaxBuffer } from './steps.ts';

const MIB = 2 ** 20;
const SHOW_LIMIT = "pgrep -af QuorumPeerMain | grep -o 'jute.maxbuffer=[^ ]*'";

/** Raises the limit of members that cannot read a record; null if its length may be damage, and no other is known. */
export function largerBuffer({ members: unread }: Read, situation: Situation): Change | null {
  const [reader] = except(situation.members, unread).filter(isWorking);
  const broken = among(situation.members, unread);
  const isProven = reader !== undefined && (!broken.some(isWorking) || canSpare(situation, broken));
  return isProven ? likeOthers(broken, reader) : forLongest(unread, situation);
}

/** A quorum reads everything without these members, so its value is enough. The logged length is not used. */
function likeOthers(members: readonly MemberName[], reader: MemberName): Change {
  const text = say((t) => t.maxBuffer.ofOthers(reader.name));
  return { kind: 'change', members, edits: [look(text, SHOW_LIMIT), raiseMaxBuffer(members, null)] };
}

/** Only members that failed on a shorter record get the value, so it lowers no limit. */
function forLongest(unread: readonly Unread[], situation: Situation): Change | null {
  const confirmed = unread.filter(
    ({ id, bytes, isOnDisk }) =>
      !isOnDisk || unread.some((other) => other.id !== id && other.bytes === bytes),
  );
  const limit = (Math.ceil(Math.max(0, ...confirmed.map(({ bytes }) => bytes)) / MIB) + 1) * MIB;
  if (confirmed.length === 0 || limit >= MAX_BUFFER_END) return null;
  const members = among(situation.members, confirmed);
  const text = say((t) => t.maxBuffer.atLeast(limit));
  const afterwards = members.length < situation.members.length ? [look(text, SHOW_LIMIT)] : [];
  return { kind: 'change', members, edits: [raiseMaxBuffer(members, limit)], afterwards };
}
