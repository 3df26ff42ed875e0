import type { Zxid } from '@vivarium/jute';

/** The kind of session that a connect request asks for. */
export type Attach =
  /** Opens a new session. Scripts choose a long timeout, so that the session survives a stall of the machine. */
  | { readonly as: 'new'; readonly timeoutMs: number }
  /** Resumes this client's own session with the correct password. */
  | { readonly as: 'same' }
  | { readonly as: 'wrongPassword' }
  /** A session id that was never used. */
  | { readonly as: 'unknown' }
  /** Claims to have seen a zxid that does not exist yet. */
  | { readonly as: 'fromTheFuture' };

/** One step of a script; it is sent to both servers. */
export type Step =
  | {
      readonly kind: 'request';
      readonly slot: number;
      readonly xid: number;
      readonly type: number;
      /**
       * Encodes the body for one server. `relativeZxid` converts a zxid of the reference server (Apache's) to the
       * numbering of the server that gets the body.
       */
      readonly body: (relativeZxid: (zxid: number) => Zxid) => Uint8Array;
      /** Path whose read permission this request tests. The reply shows the script whether it may read that path. */
      readonly probes?: string;
      /** Description for reports. */
      readonly text: string;
    }
  /** Raw bytes, including the length prefix. */
  | { readonly kind: 'raw'; readonly slot: number; readonly bytes: Uint8Array; readonly text: string }
  | {
      readonly kind: 'open';
      readonly slot: number;
      readonly attach: Attach;
      /** Omits the readOnly byte, like clients before 3.4. */
      readonly short: boolean;
    }
  /** The client closes its socket without closing the session. */
  | { readonly kind: 'drop'; readonly slot: number };

/** The comparable result of a step on one server. */
export interface Outcome {
  /** Decoded frames that the step's own client received, in order. Zxids, times and owners are masked. */
  readonly frames: readonly unknown[];
  readonly closed: boolean;
  /** Frames that each other client received, in order, and whether it was disconnected. The key is its `slot`. */
  readonly others: ReadonlyMap<number, { readonly frames: readonly unknown[]; readonly closed: boolean }>;
}

export function describe(step: Step): string {
  switch (step.kind) {
    case 'request':
      return `slot ${step.slot} xid ${step.xid} ${step.text}`;
    case 'raw':
      return `slot ${step.slot} raw ${step.text}`;
    case 'open':
      return `slot ${step.slot} connects: ${JSON.stringify(step.attach)}${step.short ? ' without readOnly' : ''}`;
    case 'drop':
      return `slot ${step.slot} drops its socket`;
  }
}
