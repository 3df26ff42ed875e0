import { live } from './live.ts';

/** Calls the listener whenever the link to the server becomes live. Returns a function that unsubscribes. */
export function onLinkBack(listener: () => void): () => void {
  let wasLive = false;
  return live.subscribe(() => {
    const isLive = live.get().link.state === 'live';
    const isBack = isLive && !wasLive;
    wasLive = isLive;
    if (isBack) listener();
  });
}
