import { EnsembleMember } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import type { MemberFactory } from '../../src/index.ts';
import { Around, insidesOf, of, sound } from './around.ts';

// Bugs in elections, epochs and replication.

/** Planted bug: the member starts one zxid too low, so that one zxid is used twice. */
export const reusesZxid: MemberFactory = (boot) => {
  const lastZxid = Math.max(0, boot.recovered.lastZxid - 1) as Zxid;
  return sound({ ...boot, recovered: { ...boot.recovered, lastZxid } });
};

/** Planted bug: the member gives its own vote and acknowledgement more weight than all others together. */
export const decidesAlone: MemberFactory = (boot) => {
  if (boot.ensemble === null) return sound(boot);
  const { peer } = boot.ensemble;
  const weights = new Map([...peer.membership.members.keys()].map((sid) => [sid, sid === peer.sid ? 9 : 1]));
  const membership = { ...peer.membership, groups: new Map([[1, weights]]) };
  return sound({ ...boot, ensemble: { ...boot.ensemble, peer: { ...peer, membership } } });
};

/** Planted bug: the member counts one vote or acknowledgement twice. */
export const countsOneTwice: MemberFactory = (boot) => {
  const member = sound(boot);
  const { identity } = insidesOf(member).peer;
  const { voters } = identity.verifier;
  identity.verifier = {
    voters,
    weight: () => 1,
    isQuorum: (sids) => {
      const heard = new Set([...sids].filter((sid) => voters.has(sid)));
      return heard.size > 0 && (heard.size + 1) * 2 > voters.size;
    },
  };
  return member;
};

/** Planted bug: the leader counts acknowledgements of entries that the learner has since been told to truncate. */
export const countsOldAcks: MemberFactory = (boot) => {
  const member = sound(boot);
  const { peer } = insidesOf(member);
  return new Around(member, {
    before: (input) => {
      if (peer.leader !== null) peer.leader.proposals.revoke = () => undefined;
      return [input];
    },
    after: () => {
      if (peer.leader !== null) peer.leader.proposals.revoke = () => undefined;
    },
  });
};

class VotesWithApplied extends EnsembleMember {
  override get lastLogged(): Zxid {
    return this.lastApplied;
  }
}

class AppliesEarly extends EnsembleMember {
  override log(...[proposal, turn]: Parameters<EnsembleMember['log']>): void {
    super.log(proposal, turn);
    this.commit(proposal.zxid, turn);
  }
}

class NeverCommitsTheLast extends EnsembleMember {
  override commit(...[upTo, turn]: Parameters<EnsembleMember['commit']>): void {
    super.commit((upTo - 1) as Zxid, turn);
  }
}

export const votesWithApplied = of(VotesWithApplied);
export const appliesEarly = of(AppliesEarly);
export const neverCommitsTheLast = of(NeverCommitsTheLast);

/**
 * Planted bug: the leader hands over without waiting for outstanding proposals. Learners then resend those writes,
 * although the originals can still be committed.
 */
export const handsOverEarly: MemberFactory = (boot) => {
  const member = sound(boot);
  const { peer } = insidesOf(member);
  return new Around(member, {
    before: (input) => {
      const { leader } = peer;
      if (leader?.handOver.isRunning === true)
        Object.defineProperty(leader.proposals, 'size', { get: () => 0, configurable: true });
      return [input];
    },
  });
};

/** Planted bug: the leader commits a reconfiguration with a quorum of the old voters only. */
export const asksOnlyTheOld: MemberFactory = (boot) => {
  const member = sound(boot);
  const { configuration } = insidesOf(member).peer;
  const inForce = (): number[] => [...configuration.votersInForce];
  configuration.isQuorum = (sids) => {
    const heard = new Set(sids);
    return inForce().filter((sid) => heard.has(sid)).length * 2 > inForce().length;
  };
  return member;
};

/** Planted bug: the member forgets a proposed configuration at a restart. */
export const forgetsProposedMembers: MemberFactory = (boot) => {
  if (boot.ensemble === null) return sound(boot);
  const peer = { ...boot.ensemble.peer, proposed: null };
  return sound({ ...boot, ensemble: { ...boot.ensemble, peer } });
};
