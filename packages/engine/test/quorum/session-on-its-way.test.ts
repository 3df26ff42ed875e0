import { createRequest, ErrorCode, makeZxid, OpCode, type SessionId } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { Service } from '../../src/member/service.ts';
import { Outbox } from '../../src/ports/outbox.ts';
import { encoded } from '../../src/quorum/zab/packets.ts';
import { OPEN_ACL } from '../../src/tree/acl.ts';
import { DataTree } from '../../src/tree/data-tree.ts';
import { CONFIG } from '../member/dialogue.ts';

const AT = { monotonicMs: 1000, wallMs: 1000 };
const SESSION = 0x0200_0000_0000_0001n as SessionId;

/**
 * A leader may lose its quorum between proposing a session and committing it. The proposal stays in its log, so a later
 * leader can still commit it, and the session then exists on all members. If the first leader forgot the session and
 * was later elected again, it would never delete the session's ephemeral nodes.
 */
it('SE2 a session stays alive if it is committed only after its leader lost leadership', () => {
  const outbox = new Outbox();
  const recovered = { tree: new DataTree(), sessions: new Map(), lastZxid: makeZxid(1, 0) };
  const service = new Service({ ...CONFIG, sid: 1 }, recovered, 1, 'looking');
  service.pipeline.ensemble = {
    leads: true,
    forward: () => undefined,
    proposed: () => undefined,
    planReconfiguration: () => ErrorCode.unimplemented,
    proposeConfiguration: () => undefined,
    configuration: '',
    handOver: () => ErrorCode.unimplemented,
    sync: () => undefined,
  };
  service.become('leader', { code: 'quoted', text: 'elected' }, AT, outbox);
  const opening = {
    sessionId: SESSION,
    cxid: 0,
    op: OpCode.createSession,
    body: new Uint8Array([0, 0, 16, 0]),
    ids: [],
  };
  service.pipeline.proposeFor(opening, AT, outbox);
  service.become('looking', { code: 'quoted', text: 'a quorum is out of touch' }, AT, outbox);
  service.become('leader', { code: 'quoted', text: 'elected' }, AT, outbox);
  service.commit(makeZxid(1, 1), AT, outbox);

  expect(service.views.sessionViews().map(({ id }) => id)).toEqual([SESSION]);
  const path = '/owned';
  const body = encoded(createRequest, { path, data: null, acl: [...OPEN_ACL], flags: 1 });
  service.pipeline.proposeFor({ sessionId: SESSION, cxid: 1, op: OpCode.create, body, ids: [] }, AT, outbox);
  service.commit(makeZxid(1, 2), AT, outbox);
  expect([...service.views.ephemerals()]).toEqual([[SESSION, [path]]]);
});
