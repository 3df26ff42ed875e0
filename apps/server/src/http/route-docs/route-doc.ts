import type { PublicRouteKey, RouteBody, RouteQuery, RouteResponse } from '@vivarium/contract';

/** What OpenAPI says about a route besides its schemas: a description in Markdown, and one example exchange. */
export interface RouteDoc<Query = Readonly<Record<string, unknown>>, Body = unknown, Response = unknown> {
  readonly description: string;
  readonly query?: Query;
  readonly body?: Body;
  readonly response?: Response;
}

/** A route without a response schema sends a file or stream messages. */
type ExampleResponse<Key> = [RouteResponse<Key>] extends [never] ? unknown : RouteResponse<Key>;

/** The documentation of every public route. An example that is not JSON is a string. */
export type RouteDocs = {
  readonly [Key in PublicRouteKey]: RouteDoc<RouteQuery<Key>, RouteBody<Key> | string, ExampleResponse<Key>>;
};
