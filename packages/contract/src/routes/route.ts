import type { TSchema } from 'typebox';
import type { Right } from '../access/right.ts';

/** Everything about an HTTP route except its handler. */
export interface Route {
  /** Right that the route needs; `open` for routes that work without a session. */
  readonly right: Right | 'open';
  /** Marks a route that the manual documents and that scripts can rely on. Any other may change in any release. */
  readonly isPublic?: true;
  /** Marks a route that can write although its right only allows reading, because the handler checks each write. */
  readonly mayWrite?: true;
  readonly query?: TSchema;
  readonly body?: TSchema;
  /** Schema of the JSON response with status 200. */
  readonly response?: TSchema;
  /** Media type of a request body that is not JSON. */
  readonly takes?: string;
  /** Media type of the response, for routes that have no response schema. */
  readonly gives?: string;
  readonly websocket?: true;
  /** Replaces the key header: `cookie` needs nothing but the session cookie, `ticket` a single-use ticket. */
  readonly proof?: 'cookie' | 'ticket';
  /** Marks a health probe, which accepts any Host header. */
  readonly isForProbes?: true;
  /** Marks a route for which the first screen waits. The server compiles its schemas before the first request. */
  readonly isOnFirstScreen?: true;
  /** Selects a longer time limit than the server's default. */
  readonly timeout?: 'patient' | 'shell' | 'transfer';
  /** Largest request body in bytes, if it may exceed the server's default. */
  readonly bodyLimit?: number;
}

/** The routes of one resource, by method and path. */
export type RouteTable = Readonly<Record<`${'GET' | 'POST'} /${string}`, Route>>;
