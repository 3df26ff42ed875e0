import type { OpenSession } from '../../../apps/server/src/auth/page-sessions.ts';

/** Sign-in sessions by the digest of their cookie. They contain no secret that a request could use. */
export type Sessions = ReadonlyMap<string, OpenSession>;

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** What one run of the backend passes on to the next. It is the first message that a backend receives. */
export interface Handover {
  readonly sessions: Sessions;
  /** Where browsers reach the dashboard; null before the first backend has chosen it. */
  readonly page: Address | null;
  /** Directory with the index.html that Vite has written. */
  readonly webRoot: string;
}

export type BackendMessage =
  /** The backend's source has been loaded without an error. */
  | { readonly kind: 'loaded' }
  | { readonly kind: 'sessions'; readonly sessions: Sessions }
  /** The backend waits for an answer, which says that Vite listens at `page`. */
  | { readonly kind: 'listening'; readonly page: Address; readonly backendPort: number };
