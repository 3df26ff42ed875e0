import type { SessionId } from '@vivarium/jute';

/** An event for the operator's log. Unlike the events of the timeline, notices are reported without a subscriber. */
export type Notice =
  | { readonly type: 'sessionExpiring'; readonly session: SessionId; readonly timeoutMs: number }
  | {
      readonly type: 'quotaExceeded';
      readonly prefix: string;
      readonly of: 'count' | 'bytes';
      readonly value: number;
      readonly limit: number;
    };
