import { ByteReader, isEpoch, learnerInfo, type TypeOf } from '@vivarium/jute';
import type { Reason } from '@vivarium/timeline';
import type { LearnerHandler } from './learner-handler.ts';
import type { QuorumIdentity } from './role-ports.ts';

/** Maximum number of non-voting learners. */
const LEARNERS_MAX = 1024;

/** Size of LearnerInfo before 3.5. It has a server id and a protocol version, but no configuration version. */
const OLD_INFO_BYTES = 12;

/**
 * Reads a LearnerInfo. A 3.4 learner sends no configuration version. The version then defaults to 0, so that the
 * learner's configuration never counts as newer than ours.
 */
export function readLearnerInfo(data: Uint8Array): TypeOf<typeof learnerInfo> {
  const reader = new ByteReader(data);
  if (data.length !== OLD_INFO_BYTES) return learnerInfo.read(reader);
  return { sid: reader.i64(), protocolVersion: reader.i32(), configVersion: 0 };
}

/** Validates a learner's FOLLOWERINFO or OBSERVERINFO. Returns the reason to reject it, or null to accept it. */
export function refusalOf(
  { sid, voters, configVersion }: QuorumIdentity,
  info: TypeOf<typeof learnerInfo>,
  acceptedEpoch: number,
  isObserver: boolean,
  handlers: Iterable<LearnerHandler>,
): Reason | null {
  if (info.configVersion > configVersion) return { code: 'laterConfiguration' };
  // Reject a learner with our sid, because its acknowledgements would count as our own.
  if (info.sid === sid) return { code: 'learnerHasOurSid' };
  const isVoter = voters.has(info.sid);
  // A voter may connect as an observer only if its configuration is outdated; we then send it the current one.
  if (isVoter && isObserver && info.configVersion >= configVersion)
    return { code: 'voterAsObserver', server: info.sid };
  if (!isEpoch(acceptedEpoch)) return { code: 'badAcceptedEpoch', epoch: acceptedEpoch };
  if (isVoter) return null;
  const others = [...handlers].filter((each) => each.sid !== -1 && !voters.has(each.sid));
  return others.length < LEARNERS_MAX ? null : { code: 'tooManyLearners' };
}
