import { Readable } from 'node:stream';
import { ZooKeeperError } from '@vivarium/client';
import type { Route } from '@vivarium/contract';
import type { Author } from '../base/author.ts';
import { apiError, asFaultError } from '../base/faults.ts';
import { matchesSchema } from '../base/matches-schema.ts';
import type { Routes } from './routes/implement.ts';

export interface RouteRequest {
  readonly query?: object | undefined;
  readonly body?: object;
  /** The body of an upload. */
  readonly file?: Buffer;
}

/** Stands in for the reply of a route that sends no JSON, so that its handler returns what it sends. */
const REPLY = { type: () => REPLY, header: () => REPLY, send: (content: unknown) => content };

/** Calls a route without HTTP, for a caller with all rights. Its schemas check the request, as they do over HTTP. */
export async function callRoute(
  { declared, handlers }: Routes,
  key: string,
  { from: ip, ...principal }: Author,
  { file, ...parts }: RouteRequest,
): Promise<unknown> {
  const route: Route | undefined = declared?.[key];
  const handler = handlers?.[key] as ((request: object, reply: object) => unknown) | undefined;
  if (route === undefined || handler === undefined) throw apiError('NOT_FOUND');
  const { query = {}, body } = JSON.parse(JSON.stringify(parts));
  if ((route.query && !matchesSchema(route.query, query)) || (route.body && !matchesSchema(route.body, body)))
    throw apiError('BAD_REQUEST');
  try {
    return await handler({ principal, ip, query, body, raw: file && Readable.from(file) }, REPLY);
  } catch (error) {
    throw error instanceof ZooKeeperError ? asFaultError(error) : error;
  }
}
