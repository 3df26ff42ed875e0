import type { ParticleField } from './particle-field.ts';

/** Minimum time between two animation frames, ms. The dot that represents a message crosses a link in about 300 ms. */
const FRAME_MS = 40;

/**
 * Runs the animation loop only while particles (dots that represent messages) are visible. Returns a function that
 * stops the loop.
 */
export function drawWhileFlying(field: ParticleField, draw: () => void): () => void {
  let pause: ReturnType<typeof setTimeout> | undefined;
  let frame = 0;
  let isFlying = false;
  /** True while the loop sleeps until the start time of the next particle. */
  let isWaiting = false;
  const next = () => {
    draw();
    isFlying = field.isFlying;
    if (!isFlying) return;
    const idleMs = field.idleMs(performance.now());
    isWaiting = idleMs > FRAME_MS;
    pause = setTimeout(request, Math.max(FRAME_MS, idleMs));
  };
  const request = () => {
    isWaiting = false;
    frame = requestAnimationFrame(next);
  };
  field.onAdded = () => {
    if (isFlying && !isWaiting) return;
    clearTimeout(pause);
    isFlying = true;
    request();
  };
  return () => {
    field.onAdded = () => undefined;
    clearTimeout(pause);
    cancelAnimationFrame(frame);
  };
}
