import { streamStore } from './stream-store.ts';

/**
 * Calls the listener whenever the page's link to the server becomes live, or the server's session with ZooKeeper
 * connects. Returns a function that unsubscribes.
 */
export function onLinkBack(listener: () => void): () => void {
  let wasLive = false;
  let wasConnected = false;
  return streamStore.subscribe(() => {
    const { link, ensemble } = streamStore.get();
    const isLive = link.state === 'live';
    const isConnected = ensemble?.client.state === 'connected';
    const isBack = (isLive && !wasLive) || (isConnected && !wasConnected);
    wasLive = isLive;
    wasConnected = isConnected;
    if (isBack) listener();
  });
}
