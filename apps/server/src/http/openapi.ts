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

interface ObjectSchema {
  readonly properties?: Readonly<Record<string, unknown>>;
  readonly required?: readonly string[];
}

/** Returns the API as OpenAPI 3.1, from the route tables whose schemas validate requests. */
export function openApi(): object {
  const paths: Record<string, Record<string, object>> = {};
  for (const [key, route] of Object.values(ROUTES).flatMap((table) => Object.entries<Route>(table))) {
    const [method = '', url = ''] = key.toLowerCase().split(' ');
    paths[url] = { ...paths[url], [method]: operationOf(method, url, route) };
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

function operationOf(method: string, url: string, route: Route): object {
  const { right, websocket } = route;
  const query = route.query as ObjectSchema | undefined;
  const parameters = Object.entries(query?.properties ?? {}).map(([name, property]) => ({
    name,
    in: 'query',
    required: query?.required?.includes(name) === true,
    schema: property,
  }));
  return {
    operationId: `${method}${url.replace(/[^a-z0-9]+(.)?/gi, (_, next = '') => next.toUpperCase())}`,
    /** The right that the caller needs. `open` means that no sign-in is required. */
    'x-right': right,
    ...(right === 'open'
      ? { security: [] }
      : { security: [{ session: [] }, { session: [], key: [] }, { token: [] }] }),
    ...(parameters.length === 0 ? {} : { parameters }),
    ...bodyOf(route),
    /** The right that the user needs in order to send each type of WebSocket message. */
    ...(websocket ? { 'x-messages': PAGE_MESSAGE_RIGHTS } : {}),
    responses: {
      ...goodOf(route),
      default: {
        description: 'The error and how to resolve it.',
        content: json({ $ref: '#/components/schemas/Fault' }),
      },
    },
  };
}

const json = (schema: unknown) => ({ 'application/json': { schema } });
const bytes = (type: string) => ({ [type]: { schema: { type: 'string', format: 'binary' } } });

function bodyOf({ body, takes }: Route): object {
  if (takes !== undefined) return { requestBody: { required: true, content: bytes(takes) } };
  return body === undefined ? {} : { requestBody: { required: true, content: json(body) } };
}

function goodOf({ response, gives, websocket }: Route): object {
  if (websocket)
    return {
      101: { description: 'A WebSocket: the client sends PageMessage, the server sends ServerMessage.' },
    };
  const content = gives === undefined ? json(response) : bytes(gives);
  return { 200: { description: 'Success.', content } };
}
