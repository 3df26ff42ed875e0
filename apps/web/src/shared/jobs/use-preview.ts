import { hashKey } from '@tanstack/react-query';
import type { Fault, JobResult, JobView } from '@vivarium/contract';
import { useEffect, useRef, useState } from 'react';
import { cancelJob } from '../api/jobs.ts';
import { faultOf } from '../http/fault.ts';
import { noteJob, streamStore } from '../stores/stream-store.ts';
import { getTypingDelay } from '../ui/keyboard/typing-delay.ts';
import { useJob } from './use-job.ts';

/** Pause in typing after which a preview starts, ms. */
export const TYPING_MS = 400;

export interface Preview {
  /** The job that plans the current request, in any state. */
  readonly job: JobView | undefined;
  /** The same job once its plan is ready. Never the plan of an earlier request. */
  readonly plan: JobView | undefined;
  /** Why the server refused to start the job. */
  readonly fault: Fault | null;
  /** Whether the job has yet to start or to end. */
  readonly isPending: boolean;
  /** Discards the plan, and makes another one for the same request. */
  readonly again: () => void;
  /** Starts the job now if it is still being delayed. */
  readonly flush: () => void;
}

interface Answer {
  readonly key: string;
  readonly id: string | null;
  readonly fault: Fault | null;
}

/**
 * Keeps a preview job in line with `request`; null means that there is nothing to plan. The job starts once typing
 * has paused for `delayMs`, and is cancelled if the request changes or the component unmounts.
 */
export function usePreview<Request>(
  start: (request: Request) => Promise<JobResult>,
  request: Request | null,
  delayMs = 0,
): Preview {
  const [round, setRound] = useState(0);
  const [answer, setAnswer] = useState<Answer | null>(null);
  const delayed = useRef<(() => void) | null>(null);
  const key = hashKey([request, round]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands for the content of `request`.
  useEffect(() => {
    if (request === null) return;
    let isCurrent = true;
    let id: string | null = null;
    const send = async (): Promise<void> => {
      clearTimeout(timer);
      delayed.current = null;
      try {
        const { job } = await start(request);
        noteJob(job);
        id = job.id;
        if (isCurrent) setAnswer({ key, id, fault: null });
        else cancelPreview(id);
      } catch (error) {
        if (isCurrent) setAnswer({ key, id: null, fault: faultOf(error) });
      }
    };
    const timer = setTimeout(send, getTypingDelay(delayMs));
    delayed.current = send;
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      delayed.current = null;
      setAnswer(null);
      if (id !== null) cancelPreview(id);
    };
  }, [key]);
  const current = answer?.key === key ? answer : null;
  const job = useJob(current?.id ?? null);
  return {
    job,
    plan: job?.state === 'done' ? job : undefined,
    fault: current?.fault ?? null,
    isPending: request !== null && (current === null || job?.endedAtMs === null),
    again: () => setRound(round + 1),
    flush: () => delayed.current?.(),
  };
}

/** Cancels a preview that nobody waits for. */
export function cancelPreview(id: string): void {
  const isRunning = streamStore.get().jobs.some((job) => job.id === id && job.endedAtMs === null);
  // The job may end before the request arrives. It only reads, so a failure to cancel it does no harm.
  if (isRunning) cancelJob(id).catch(() => undefined);
}
