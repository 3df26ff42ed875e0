import { LINK_COUNTS_MS } from '@vivarium/contract';
import type { EmbeddedEnsemble } from '@vivarium/host';
import type { TimelineEvent } from '@vivarium/timeline';
import type { StreamHub } from '../../../stream/hub.ts';
import { LinkMeter } from './link-meter.ts';

/**
 * Forwards the embedded members' events to `accept`, and sends pages the counts of messages between the members.
 *
 * @returns a function that stops the forwarding
 */
export function feedFrom(
  ensemble: EmbeddedEnsemble,
  hub: StreamHub,
  wallMs: () => number,
  accept: (event: TimelineEvent) => void,
): () => void {
  const meter = new LinkMeter(wallMs());
  const sids = new Set(ensemble.members.map(({ sid }) => sid));
  // The dashboard is ready before the members are started, and its first polls would find them down.
  if ([...sids].every((sid) => ensemble.stateOf(sid) === 'killed'))
    for (const member of sids) accept(startingEvent(member, wallMs()));
  const endEvents = ensemble.subscribe((event) => {
    // Drop events about the dashboard's own connections to the election and quorum ports. Members report these
    // connections under server ids that are not in the ensemble.
    const partner = partnerOf(event);
    if (partner !== 0 && !sids.has(partner)) return;
    if (event.type === 'voteSent') meter.add(event.member, event.to, 'votes');
    accept(event);
  });
  const endTraffic = ensemble.subscribeTraffic((leader, learners) => {
    for (const { sid, proposals, commits, informs, acks, pings, answers } of learners) {
      if (!sids.has(sid)) continue;
      meter.add(leader, sid, 'proposals', proposals);
      meter.add(leader, sid, 'commits', commits);
      meter.add(leader, sid, 'informs', informs);
      meter.add(leader, sid, 'pings', pings);
      meter.add(sid, leader, 'acks', acks);
      meter.add(sid, leader, 'pings', answers);
    }
  });
  const timer = setInterval(() => {
    const links = meter.drain(wallMs());
    if (links !== null) hub.publish({ kind: 'links', links });
  }, LINK_COUNTS_MS);
  return () => {
    endEvents();
    endTraffic();
    clearInterval(timer);
  };
}

function startingEvent(member: number, wallMs: number): TimelineEvent {
  const reason = { code: 'recovering' } as const;
  const stamp = { seq: 0, atMs: performance.now(), wallMs, member };
  return {
    ...stamp,
    type: 'threadChanged',
    state: 'starting',
    untilMs: null,
    cause: 'asked',
    reason,
  };
}

/** Returns the id of the other member involved in an event. If there is no other, returns the reporting member's id. */
function partnerOf(event: TimelineEvent): number {
  switch (event.type) {
    case 'voteSent':
      return event.to;
    case 'voteReceived':
      return event.from;
    case 'learnerSyncing':
    case 'learnerSynced':
    case 'learnerLost':
      return event.learner;
    default:
      return event.member;
  }
}
