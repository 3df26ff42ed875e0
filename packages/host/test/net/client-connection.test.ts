import { Duplex } from 'node:stream';
import type { ConnectionId } from '@vivarium/engine';
import { ByteWriter } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { ClientConnection } from '../../src/net/client-connection.ts';
import type { AcceptedClient } from '../../src/net/client-port.ts';

const MIB = 1024 * 1024;

it.each([
  [1_000, 4_096],
  [3_000, 4_096],
  [20_000, 256 * 1024],
])(
  'holds at most 128 MiB for a client that does not read events of %i bytes from arrays of %i',
  (length, capacity) => {
    const held = new Set<ArrayBufferLike>();
    const socket = new Duplex({
      read() {},
      writev(chunks) {
        for (const { chunk } of chunks) held.add(chunk.buffer);
      },
    });
    socket.cork();
    const connection = new ClientConnection(1 as ConnectionId, { socket } as AcceptedClient);
    let writer = new ByteWriter(capacity);
    for (let sent = 0; sent < 65 * MIB && !connection.overflowing; sent += length) {
      writer.length = length;
      if (!connection.send(writer)) writer = new ByteWriter(capacity);
    }
    expect([connection.overflowing, connection.reading]).toEqual([true, false]);
    socket.uncork();
    const heldBytes = [...held].reduce((sum, { byteLength }) => sum + byteLength, 0);
    expect(heldBytes).toBeGreaterThan(64 * MIB);
    expect(heldBytes).toBeLessThan(128 * MIB);
  },
);
