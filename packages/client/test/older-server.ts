import {
  type ByteWriter,
  createRequest,
  createResponse,
  ErrorCode,
  getChildren2Response,
  getDataResponse,
  OpCode,
  statResponse,
} from '@vivarium/jute';
import { ZERO_STAT } from './machine/rig.ts';
import { type Heard, ScriptedServer } from './scripted-server.ts';

/** Writes the reply for each operation of Apache ZooKeeper 3.4 that the tests need. */
const ANSWERS: Readonly<Record<number, (out: ByteWriter, heard: Heard) => void>> = {
  [OpCode.create]: (out, { body }) => createResponse.write(out, { path: createRequest.read(body).path }),
  [OpCode.exists]: (out) => statResponse.write(out, { stat: ZERO_STAT }),
  [OpCode.getData]: (out) => getDataResponse.write(out, { data: new Uint8Array(), stat: ZERO_STAT }),
  [OpCode.getChildren2]: (out) => getChildren2Response.write(out, { children: [], stat: ZERO_STAT }),
  [OpCode.setWatches]: () => undefined,
};

/**
 * Starts a server that behaves like Apache ZooKeeper 3.4.14. On any operation added after 3.4, it answers UNIMPLEMENTED
 * and closes the connection. With `silent`, it closes the connection without answering.
 */
export function startOlderServer({ silent = false } = {}): Promise<ScriptedServer> {
  return ScriptedServer.start((heard) => {
    const { xid, op, connection } = heard;
    const answer = ANSWERS[op];
    if (answer !== undefined) {
      connection.reply(xid, (out) => answer(out, heard));
      return;
    }
    if (!silent) connection.reply(xid, undefined, { zxid: 0, err: ErrorCode.unimplemented });
    connection.socket.end();
  }).then((server) => {
    server.srvr =
      'Zookeeper version: 3.4.14-4c25d480e66aadd371de8bd2fd8da255ac140bcf, built on 03/06/2019 16:18 GMT\n';
    return server;
  });
}
