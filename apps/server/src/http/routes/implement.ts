import type { WebSocket } from '@fastify/websocket';
import { ROUTES, type Route, type RouteBody, type RouteQuery, type RouteResponse } from '@vivarium/contract';
import type {
  FastifyPluginAsync,
  FastifyReply,
  FastifyRequest,
  RouteHandlerMethod,
  RouteOptions,
} from 'fastify';
import { LONG_TIMEOUT_MS, SHELL_TIMEOUT_MS, TRANSFER_TIMEOUT_MS } from '../../base/timeouts.ts';

/** Types that scripts give a file. The content decides its format. A form on another site can send none of them. */
const FILE_TYPES = ['application/zip', 'application/gzip', 'application/yaml', 'application/octet-stream'];

const TIMEOUTS_MS = { patient: LONG_TIMEOUT_MS, shell: SHELL_TIMEOUT_MS, transfer: TRANSFER_TIMEOUT_MS };

/** The routes of one resource, as a Fastify plugin. `callRoute` calls them without HTTP. */
export type Routes = FastifyPluginAsync & {
  readonly declared?: Readonly<Record<string, Route>>;
  readonly handlers?: Readonly<Record<string, unknown>>;
};

type Result<Key, Declared> = Declared extends { response: object } ? RouteResponse<Key> : FastifyReply;
type Handlers<Table> = {
  readonly [Key in keyof Table]: Table[Key] extends { websocket: true }
    ? (socket: WebSocket, request: FastifyRequest) => void
    : (
        request: FastifyRequest<{ Querystring: RouteQuery<Key>; Body: RouteBody<Key> }>,
        reply: FastifyReply,
      ) => Result<Key, Table[Key]> | Promise<Result<Key, Table[Key]>>;
};

/** The handlers of some routes of a resource. */
export type SomeHandlers<Resource extends keyof typeof ROUTES> = Partial<Handlers<(typeof ROUTES)[Resource]>>;

/** Returns the routes that the contract declares for a resource. The type requires one handler for each of them. */
export function implementRoutes<Resource extends keyof typeof ROUTES>(
  resource: Resource,
  handlers: NoInfer<Handlers<(typeof ROUTES)[Resource]>>,
): Routes {
  return implementSomeRoutes(resource, handlers);
}

/** Like `implementRoutes`, for a source that lacks what the other routes need. Those answer 404. */
export function implementSomeRoutes<Resource extends keyof typeof ROUTES>(
  resource: Resource,
  handlers: NoInfer<SomeHandlers<Resource>>,
): Routes {
  const routes: Routes = async (app) => {
    for (const [key, route] of Object.entries<Route>(ROUTES[resource])) {
      const [method = '', url = ''] = key.split(' ');
      const handler = handlers[key as keyof typeof handlers] as RouteHandlerMethod | undefined;
      if (handler === undefined) continue;
      // Uploads are too large to be kept in memory, so they are streams.
      if (route.takes !== undefined)
        app.addContentTypeParser([route.takes, ...FILE_TYPES], (_request, payload, done) =>
          done(null, payload),
        );
      app.route({ method, url, handler, ...optionsOf(route) });
    }
  };
  // Fastify looks for the name of an unnamed plugin among all loaded modules.
  return Object.assign(routes, {
    declared: ROUTES[resource],
    handlers,
    [Symbol.for('fastify.display-name')]: resource,
  });
}

function optionsOf(route: Route): Partial<RouteOptions> {
  const { right, proof, isForProbes, mayWrite, query, body, response, timeout, bodyLimit, websocket } = route;
  return {
    config: {
      right,
      ...(proof && { proof }),
      ...(isForProbes && { isForProbes }),
      ...(mayWrite && { mayWrite }),
    },
    schema: {
      ...(query && { querystring: query }),
      ...(body && { body }),
      ...(response && { response: { 200: response } }),
    },
    ...(timeout && { handlerTimeout: TIMEOUTS_MS[timeout] }),
    ...(bodyLimit && { bodyLimit }),
    ...(websocket && { websocket }),
  };
}
