/** Time between two readings counts as observed up to this length, ms. A longer pause proves nothing. */
const OBSERVED_MAX_MS = 60_000;

export interface LifeCycleDelays {
  /** How long a subject must be broken before it fires, ms. */
  readonly forMs: number;
  /** How long it must be fine before it ends, ms. Default: 0. */
  readonly resolveAfterMs?: number | undefined;
  /** When it broke, if the reading proves that, as the mtime of a znode can. */
  readonly datedMs?: number | undefined;
}

/** A subject that was found broken, and has not ended. */
export interface ProblemState<T> {
  /** The details of the last reading that found it broken. */
  value: T;
  phase: 'pending' | 'firing';
  reading: 'broken' | 'unknown' | 'fine';
  /** When `reading` last changed. */
  readingSinceMs: number;
  sinceMs: number;
  lastSeenMs: number;
  observedMs: number;
}

/**
 * Turns readings of subjects (broken, unknown or fine) into phases (pending, firing, ended), as Prometheus does for its
 * rules. Only a fine reading ends a course. In each round, call `broken` for the broken subjects, and then `settle`.
 */
export class LifeCycle<T> {
  readonly #timingOf: (course: ProblemState<T>) => LifeCycleDelays;
  readonly #courses = new Map<string, ProblemState<T>>();
  readonly #brokenInRound = new Set<string>();

  constructor(timingOf: (course: ProblemState<T>) => LifeCycleDelays) {
    this.#timingOf = timingOf;
  }

  get courses(): ReadonlyMap<string, Readonly<ProblemState<T>>> {
    return this.#courses;
  }

  /** Records that a subject is broken. Its first reading in a round counts. */
  broken(key: string, value: T, nowMs: number): Readonly<ProblemState<T>> {
    const course = this.#courses.get(key) ?? begun(value, nowMs);
    if (this.#brokenInRound.has(key)) return course;
    this.#brokenInRound.add(key);
    this.#courses.set(key, course);
    observe(course, nowMs);
    course.value = value;
    setReading(course, 'broken', nowMs);
    const { forMs, datedMs = nowMs } = this.#timingOf(course);
    course.sinceMs = Math.min(course.sinceMs, datedMs);
    if (Math.max(course.observedMs, nowMs - datedMs) >= forMs) course.phase = 'firing';
    return course;
  }

  /** Ends a round, in which all other subjects were fine or unknown. Returns the courses that have ended. */
  settle(nowMs: number, isUnknown: (course: ProblemState<T>) => boolean = () => false): ProblemState<T>[] {
    const ended: ProblemState<T>[] = [];
    for (const [key, course] of this.#courses) {
      if (this.#brokenInRound.has(key)) continue;
      setReading(course, isUnknown(course) ? 'unknown' : 'fine', nowMs);
      const { resolveAfterMs = 0 } = this.#timingOf(course);
      if (course.reading === 'unknown' || nowMs - course.readingSinceMs < resolveAfterMs) continue;
      this.#courses.delete(key);
      ended.push(course);
    }
    this.#brokenInRound.clear();
    return ended;
  }

  /** Stands for a round with the same readings as the last one. It must come before `nextChangeMs`. */
  repeat(nowMs: number): void {
    if (this.#courses.size === 0) return;
    for (const course of this.#courses.values()) observe(course, nowMs);
  }

  /** Returns the earliest time at which a round with the same readings can change a course. */
  nextChangeMs(nowMs: number): number {
    let firstMs = Number.POSITIVE_INFINITY;
    for (const course of this.#courses.values()) {
      if (course.reading !== 'broken') return nowMs;
      if (course.phase === 'firing') continue;
      const { forMs, datedMs = nowMs } = this.#timingOf(course);
      firstMs = Math.min(firstMs, nowMs + forMs - course.observedMs, datedMs + forMs);
    }
    return firstMs;
  }

  /** Drops a subject without an end. */
  forget(key: string): void {
    this.#courses.delete(key);
  }
}

function begun<T>(value: T, nowMs: number): ProblemState<T> {
  const times = { readingSinceMs: nowMs, sinceMs: nowMs, lastSeenMs: nowMs, observedMs: 0 };
  return { value, phase: 'pending', reading: 'broken', ...times };
}

function observe<T>(course: ProblemState<T>, nowMs: number): void {
  const passedMs = nowMs - course.lastSeenMs;
  if (passedMs > 0 && passedMs <= OBSERVED_MAX_MS) course.observedMs += passedMs;
  course.lastSeenMs = nowMs;
}

function setReading<T>(course: ProblemState<T>, reading: ProblemState<T>['reading'], nowMs: number): void {
  if (course.reading !== reading) course.readingSinceMs = nowMs;
  course.reading = reading;
}
