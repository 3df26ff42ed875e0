import { EventEmitter } from 'node:events';
import { HEARTBEAT_MS, type ServerMessage } from '@vivarium/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { WebSocket } from 'ws';
import { StreamHub } from '../../src/stream/hub.ts';
import { PageSocket } from '../../src/stream/page-socket.ts';

it.each([0, 1, 2, 3, 4, 5])(
  'tells a page that its sign-in has ended, if it ends after %i checks',
  (checks) => {
    vi.useFakeTimers();
    const hub = new StreamHub(Date.now);
    onTestFinished(() => {
      hub.close();
      vi.useRealTimers();
    });
    const sent: ServerMessage[] = [];
    const events = new EventEmitter();
    const socket = Object.assign(events, {
      bufferedAmount: 0,
      send: (text: unknown) => sent.push(JSON.parse(String(text))),
      close: () => events.emit('close'),
    });
    let left = checks;
    // A removed account loses its session and its rights at the same moment.
    const exists = (): boolean => left-- > 0;
    new PageSocket({
      socket: socket as unknown as WebSocket,
      hub,
      state: () => ({ jobs: [] }),
      admit: () => true,
      noSession: 'SESSION_ENDED',
      isWelcome: exists,
      may: exists,
      seesJob: () => true,
      shownJob: (job) => job,
      hide: () => null,
      shown: (change) => change,
    });
    socket.emit('message', JSON.stringify({ type: 'hello', ticket: '' }));
    vi.advanceTimersByTime(HEARTBEAT_MS);
    expect(sent.at(-1)).toMatchObject({ type: 'refused', fault: { code: 'SESSION_ENDED' } });
  },
);
