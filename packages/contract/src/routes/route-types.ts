import type { Static, TSchema } from 'typebox';
import type { ROUTES } from './all-routes.ts';

type Tables = (typeof ROUTES)[keyof typeof ROUTES];
type Intersection<Union> = (Union extends unknown ? (each: Union) => void : never) extends (
  all: infer All,
) => void
  ? All
  : never;
type Routes = Intersection<Tables>;

/** Method and path of a route, such as `GET /api/tree/node`. */
export type RouteKey = keyof Routes;

export type PublicRouteKey = {
  [Key in RouteKey]: Routes[Key] extends { isPublic: true } ? Key : never;
}[RouteKey];

/** Paths of the routes that have the given method and whose declaration matches `Having`. */
export type RoutePath<Method extends 'GET' | 'POST', Having = unknown> = {
  [Key in RouteKey]: Key extends `${Method} ${infer Path}`
    ? Routes[Key] extends Having
      ? Path
      : never
    : never;
}[RouteKey];

type RouteField<Key, Name extends string, Otherwise> = Key extends RouteKey
  ? Routes[Key] extends Readonly<Record<Name, infer Schema extends TSchema>>
    ? Static<Schema>
    : Otherwise
  : never;

export type RouteQuery<Key> = RouteField<Key, 'query', Record<string, never>>;
export type RouteBody<Key> = RouteField<Key, 'body', Record<string, never>>;
/** The JSON response of a route; `never` if the route sends something else. */
export type RouteResponse<Key> = RouteField<Key, 'response', never>;
