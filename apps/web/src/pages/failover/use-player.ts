import { useEffect, useRef, useState } from 'react';

/** Playback speeds; 1 is real time. */
export const SPEEDS = [1, 0.5, 0.25, 0.1, 0.05] as const;

export interface Player {
  readonly tMs: number;
  readonly isPlaying: boolean;
  readonly isAtEnd: boolean;
  readonly toggle: () => void;
  /** Pauses playback and jumps to `tMs`. */
  readonly seek: (tMs: number) => void;
}

/**
 * Manages the playback of a failover recording. Play resumes at the current position, or starts over if playback is at
 * the end. While playback is at the end, it follows the end as the recording grows.
 *
 * Playback starts at `startTMs`, or at the end if that is null. `onPause` receives the position when the user pauses.
 */
export function usePlayer(
  [from, to]: readonly [number, number],
  speed: number,
  startTMs: number | null,
  onPause: (tMs: number) => void,
): Player {
  const [tMs, setTMs] = useState(startTMs ?? Number.POSITIVE_INFINITY);
  const [isPlaying, setPlaying] = useState(false);
  const at = useRef(tMs);
  const paused = useRef(onPause);
  paused.current = onPause;
  const stand = (next: number) => {
    at.current = next >= to ? Number.POSITIVE_INFINITY : Math.max(from, next);
    setTMs(at.current);
  };
  useEffect(() => {
    if (!isPlaying) return;
    let before = performance.now();
    let frame = requestAnimationFrame(function tick(nowMs) {
      const next = at.current + (nowMs - before) * speed;
      before = nowMs;
      const isOver = next >= to;
      at.current = isOver ? Number.POSITIVE_INFINITY : next;
      setTMs(at.current);
      if (isOver) setPlaying(false);
      else frame = requestAnimationFrame(tick);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, speed, to]);
  const shown = Math.min(to, tMs);
  return {
    tMs: shown,
    isPlaying,
    isAtEnd: shown >= to,
    toggle: () => {
      if (!isPlaying && at.current >= to) {
        at.current = from;
        setTMs(from);
      }
      setPlaying(!isPlaying);
      if (isPlaying) paused.current(Math.min(to, at.current));
    },
    seek: (next) => {
      setPlaying(false);
      stand(next);
    },
  };
}
