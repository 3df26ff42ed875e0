import { hashKey, notifyManager, type UseMutationOptions, useMutation } from '@tanstack/react-query';
import type { Fault } from '@vivarium/contract';
import { useCallback, useRef } from 'react';
import { faultOf } from '../http/fault.ts';

/** Callbacks of one submit. Unlike those of react-query's `mutate`, they also run if the component has unmounted. */
export interface SubmitCallbacks<Data> {
  readonly onSuccess?: (data: Data) => unknown;
  readonly onError?: (fault: Fault) => unknown;
}

export interface Submission<Data, Variables> {
  /** Sends the request unless one is pending, and resolves to whether it succeeded. Stable across renders. */
  readonly submit: (variables: Variables, callbacks?: SubmitCallbacks<Data>) => Promise<boolean>;
  readonly isPending: boolean;
  /** Result of the last request; undefined while it is pending, and if it failed. */
  readonly data: Data | undefined;
  readonly fault: Fault | null;
  /** Clears `data` and `fault`. Does nothing while a request is pending, so that its outcome is not lost. */
  readonly reset: () => void;
}

export interface SubmitOptions {
  /** Lets different requests overlap, for controls that act on several things. A repeated request is still ignored. */
  readonly isConcurrent?: boolean;
}

/** Runs a mutation of a resource module, so that a double click or a held Enter key sends only one request. */
export function useSubmit<Data, Variables>(
  options: UseMutationOptions<Data, Error, Variables>,
  { isConcurrent = false }: SubmitOptions = {},
): Submission<Data, Variables> {
  const { mutateAsync, isPending, data, error, reset } = useMutation({
    ...options,
    // A write whose response was lost may have been applied.
    retry: false,
    // By default, react-query queues a write while the browser is offline and sends it later, unannounced.
    networkMode: 'always',
    // The cache holds the variables, which may contain passwords. With 0, react-query would spin on a timer while the
    // request of a closed dialog is pending.
    gcTime: 1_000,
  });
  // `isPending` cannot guard the request: react-query does not render it at once.
  const pending = useRef<{ readonly key: string } | null>(null);
  const submit = useCallback(
    async (variables: Variables, { onSuccess, onError }: SubmitCallbacks<Data> = {}): Promise<boolean> => {
      const request = { key: isConcurrent ? hashKey([variables]) : '' };
      if (pending.current?.key === request.key) return false;
      pending.current = request;
      try {
        return await mutateAsync(variables).then(
          async (result) => {
            await onSuccess?.(result);
            return true;
          },
          async (cause: unknown) => {
            await onError?.(faultOf(cause));
            return false;
          },
        );
      } finally {
        // Keep ignoring submits until the outcome has been rendered, which often removes the button.
        notifyManager.schedule(() => {
          if (pending.current === request) pending.current = null;
        });
      }
    },
    [mutateAsync, isConcurrent],
  );
  return {
    submit,
    isPending,
    data,
    fault: error === null ? null : faultOf(error),
    reset: () => {
      if (pending.current === null) reset();
    },
  };
}
