import {
  fault,
  KEY_HEADER,
  PAGE_MESSAGE_RIGHTS,
  pageMessage,
  ROUTES,
  type Route,
  serverMessage,
} from '@vivarium/contract';
import { VIVARIUM_VERSION } from '@vivarium/host';
import { JOB_DOCS } from './route-docs/jobs.ts';
import type { RouteDoc, RouteDocs } from './route-docs/route-doc.ts';
import { SERVER_DOCS } from './route-docs/server.ts';
import { ZNODE_DOCS } from './route-docs/znodes.ts';

const DOCS: Readonly<Partial<Record<string, RouteDoc>>> = {
  ...SERVER_DOCS,
  ...ZNODE_DOCS,
  ...JOB_DOCS,
} satisfies RouteDocs;
const INTERNAL: RouteDoc = { description: 'Internal. This route may change or be removed in any release.' };

interface ObjectSchema {
  readonly properties?: Readonly<Record<string, unknown>>;
  readonly required?: readonly string[];
}

/** Returns the API as OpenAPI 3.1, from the route tables whose schemas validate requests. */
export function openApi(): object {
  const paths: Record<string, Record<string, object>> = {};
  for (const [key, route] of Object.values(ROUTES).flatMap((table) => Object.entries<Route>(table))) {
    const [method = '', url = ''] = key.toLowerCase().split(' ');
    paths[url] = { ...paths[url], [method]: operationOf(method, url, route, DOCS[key] ?? INTERNAL) };
  }
  return {
    openapi: '3.1.0',
    info: { title: 'Vivarium', version: VIVARIUM_VERSION },
    paths,
    components: {
      schemas: { Fault: fault, PageMessage: pageMessage, ServerMessage: serverMessage },
      securitySchemes: {
        /**
         * Session cookie. Clients other than browsers need only this cookie. The server treats a client as a browser if
         * its GET /enter request had a Sec-Fetch-Dest header.
         */
        session: { type: 'apiKey', in: 'cookie', name: 'vivarium-<port>' },
        /** Header that browsers must send in addition to the session cookie. */
        key: { type: 'apiKey', in: 'header', name: KEY_HEADER },
        /** Bearer token for programs, created by `vivarium token add`. */
        token: { type: 'http', scheme: 'bearer' },
      },
    },
  };
}

function operationOf(method: string, url: string, route: Route, doc: RouteDoc): object {
  const { right, websocket } = route;
  const query = route.query as ObjectSchema | undefined;
  const parameters = Object.entries(query?.properties ?? {}).map(([name, property]) => ({
    name,
    in: 'query',
    required: query?.required?.includes(name) === true,
    schema: property,
    example: doc.query?.[name],
  }));
  return {
    operationId: `${method}${url.replace(/[^a-z0-9]+(.)?/gi, (_, next = '') => next.toUpperCase())}`,
    description: doc.description,
    'x-internal': route.isPublic !== true,
    /** The right that the caller needs. `open` means that no sign-in is required. */
    'x-right': right,
    ...(right === 'open'
      ? { security: [] }
      : { security: [{ session: [] }, { session: [], key: [] }, { token: [] }] }),
    ...(parameters.length === 0 ? {} : { parameters }),
    ...bodyOf(route, doc.body),
    /** The right that the user needs in order to send each type of WebSocket message. */
    ...(websocket ? { 'x-messages': PAGE_MESSAGE_RIGHTS } : {}),
    responses: {
      ...goodOf(route, doc.response),
      default: {
        description: 'The error and how to resolve it.',
        content: json({ $ref: '#/components/schemas/Fault' }),
      },
    },
  };
}

const json = (schema: unknown, example?: unknown) => ({ 'application/json': { schema, example } });
const bytes = (type: string, example: unknown) => ({
  [type]: { schema: { type: 'string', format: 'binary' }, example },
});

function bodyOf({ body, takes }: Route, example: unknown): object {
  if (takes !== undefined) return { requestBody: { required: true, content: bytes(takes, example) } };
  return body === undefined ? {} : { requestBody: { required: true, content: json(body, example) } };
}

function goodOf({ response, gives, websocket }: Route, example: unknown): object {
  if (websocket)
    return {
      101: {
        description: 'A WebSocket: the client sends PageMessage, the server sends ServerMessage.',
        content: json({ $ref: '#/components/schemas/ServerMessage' }, example),
      },
    };
  const content = gives === undefined ? json(response, example) : bytes(gives, example);
  return { 200: { description: 'Success.', content } };
}
