import { expect, it } from 'vitest';
import { addressesIn } from '../../../../src/history/activity/record/audit-addresses.ts';

it('finds sessions and addresses in lines of the audit logs of ZooKeeper 3.6 to 3.9', () => {
  // Lines of ZooKeeper 3.8 in the format of its log4j.properties. Those of 3.6 and 3.7 differ only in the logger name.
  const lines = [
    '2026-12-23 20:46:51,098 INFO audit.Slf4jAuditLogger: session=0x1000181173e0001\tuser=root\toperation=ephemeralZNodeDeletionOnSessionCloseOrExpire\tznode=/e\tresult=success',
    '2026-12-23 20:46:51,246 INFO audit.Slf4jAuditLogger: user=root\toperation=serverStart\tresult=success',
    '2026-12-23 20:46:53,797 INFO audit.Slf4jAuditLogger: session=0x1000181362b0000\tuser=127.0.0.1\tip=127.0.0.1\toperation=create\tznode=/b\tznode_type=persistent\tresult=success',
    '2026-12-23 20:46:55,037 ERROR audit.Log4jAuditLogger: session=0x1000181362b0001\tuser=bob,10.0.0.7\tip=10.0.0.7\toperation=setData\tznode=/ip=1.1.1.1\tresult=failure',
    'session=0xf\tuser=0:0:0:0:0:0:0:1\tip=0:0:0:0:0:0:0:1\toperation=delete\tznode=/session=0x5\tresult=success',
    // The same kind of record, logged with a JSON layout.
    String.raw`{"log.level":"INFO","message":"session=0xa\tuser=x\tip=10.0.0.8\toperation=delete\tznode=/b"}`,
    // Users with a backslash.
    'session=0xb\tuser=CN=app,O=Acme\\, Inc.,CORP\\tom\tip=10.0.0.9\toperation=delete',
    String.raw`{"message":"session=0xc\tuser=CN=app,O=Acme\\, Inc.,CORP\\tom\tip=10.0.0.10\toperation=delete"}`,
    '',
  ].join('\n');
  expect([...addressesIn(lines)]).toEqual([
    [0x1000181362b0000n, '127.0.0.1'],
    [0x1000181362b0001n, '10.0.0.7'],
    [0xfn, '0:0:0:0:0:0:0:1'],
    [0xan, '10.0.0.8'],
    [0xbn, '10.0.0.9'],
    [0xcn, '10.0.0.10'],
  ]);
});
