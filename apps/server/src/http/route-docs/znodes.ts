import type { RouteDocs } from './route-doc.ts';
import { ACL, CZXID, DATA, GUARD, NOW_MS, PATH, STAT, UNDO } from './samples.ts';

export const ZNODE_DOCS = {
  'GET /api/tree/children': {
    description:
      'Lists the children of a znode. While `more` is true, repeat the request with the last `name` as `after`.',
    query: { path: '/app' },
    response: {
      path: '/app',
      stat: { ...STAT, czxid: '0x100000001', numChildren: 1 },
      total: 1,
      rows: [{ name: 'config', stat: STAT }],
      more: false,
      readAtMs: NOW_MS,
    },
  },
  'GET /api/tree/node': {
    description:
      'Reads the value, stat and ACL of a znode. `data` is in base64. If `isMasked` is true, it is not the real value.',
    query: { path: PATH },
    response: { path: PATH, data: DATA, stat: STAT, acl: ACL, aclFault: null, readAtMs: NOW_MS },
  },
  'POST /api/tree/create': {
    description:
      "Creates a znode. Without `acl`, it gets its parent's ACL. The response's `path` includes the counter of a sequential znode.",
    body: { path: PATH, data: DATA, kind: 'persistent', guard: GUARD },
    response: { path: PATH, undo: UNDO },
  },
  'POST /api/tree/set': {
    description:
      'Changes a value. Send the `version` and `czxid` that you read. If the znode has changed since, the error is `BADVERSION`. A masked value needs `guard.overwriteMasked`.',
    body: { path: PATH, data: DATA, version: 2, czxid: CZXID, guard: GUARD },
    response: { stat: STAT, undo: UNDO },
  },
  'POST /api/tree/delete': {
    description: 'Deletes a znode that has no children. Send the `version` and `czxid` that you read.',
    body: { path: PATH, version: 3, czxid: CZXID, guard: GUARD },
    response: { path: PATH, undo: UNDO },
  },
  'POST /api/tree/acl': {
    description:
      'Replaces the ACL of a znode. Send the `aversion` and `czxid` that you read. `perms` is the sum of read (1), write (2), create (4), delete (8) and admin (16).',
    body: { path: PATH, acl: ACL, aversion: 0, czxid: CZXID, guard: GUARD },
    response: { stat: { ...STAT, aversion: 1 }, undo: UNDO },
  },
  'GET /api/undo': {
    description:
      'Lists the writes that an undo would make. `isFinal` means that the undo cannot be undone itself, and `lost` that it will be partial.',
    query: { id: UNDO.id },
    response: {
      id: UNDO.id,
      path: PATH,
      writes: 1,
      steps: [{ op: 'setData', path: PATH, expectsVersion: 3 }],
    },
  },
  'POST /api/undo': {
    description:
      'Undoes a write or a job, given its `undo.id`. `job` is null if the undo is complete. Otherwise, it is the ID of the job that runs it.',
    body: { id: UNDO.id, guard: GUARD },
    response: { job: null, undo: { ...UNDO, id: 'mjb0d7k2-52c0' } },
  },
  'POST /api/shell': {
    description:
      "Runs one zkCli.sh command. Send `session: null` to open a shell session, or a response's `session` to continue it. A failed command has status 200 and a nonzero `exitCode`.",
    body: { session: null, line: `get ${PATH}` },
    response: {
      session: '5f0c2b7e9a1d4c38b6e2f7a90c3d1e84',
      lines: [{ stream: 'out', parts: ['{"debug":true}'] }],
      cut: null,
      exitCode: 0,
      code: null,
      terminalOnly: null,
      watches: false,
    },
  },
} satisfies Partial<RouteDocs>;
