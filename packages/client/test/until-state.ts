import type { ClientState, ZooKeeper } from '../src/index.ts';

/** Resolves when the client is in this state. */
export function untilState(client: ZooKeeper, name: ClientState['name']): Promise<void> {
  return new Promise((resolve) => {
    if (client.state.name === name) return resolve();
    const end = client.subscribe((state) => {
      if (state.name !== name) return;
      end();
      resolve();
    });
  });
}
