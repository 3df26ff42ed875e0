import type { Hub } from '../stream/hub.ts';
import type { Inside } from './inside.ts';
import type { EnsemblePicture } from './picture.ts';

/** Time span of one bar of the transaction timeline while the dashboard receives transactions as an observer, ms. */
const TAPPED_MS = 250;

/**
 * Periodically adds a bar to the dashboard's transaction timeline. The zxids come from the dashboard's observer
 * connection to the leader. While that connection is down, they come from polling the members.
 *
 * @returns a function that stops adding bars
 */
export function layStrata(
  hub: Hub,
  picture: EnsemblePicture,
  inside: Inside,
  stratumMs: number,
  wallMs: () => number,
): () => void {
  const spanMs = Math.min(TAPPED_MS, stratumMs);
  let sinceMs = 0;
  const timer = setInterval(() => {
    sinceMs += spanMs;
    const tapped = inside.isStreaming ? (inside.reader?.zxid ?? null) : null;
    if (tapped === null && sinceMs < stratumMs) return;
    sinceMs = 0;
    hub.publish({ kind: 'stratum', stratum: picture.lay(wallMs(), tapped) });
  }, spanMs);
  return () => clearInterval(timer);
}
