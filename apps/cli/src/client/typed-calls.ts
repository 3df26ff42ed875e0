import type { RouteKey } from '@vivarium/contract';
import type { RouteRequest } from '@vivarium/server';
import type { CommandApi } from './command-api.ts';

/** Gives a transport the types of the contract. */
export function typedCalls(
  call: (key: RouteKey, request: RouteRequest) => Promise<unknown>,
): Pick<CommandApi, 'get' | 'post' | 'upload'> {
  const typed = call as <Result>(...args: Parameters<typeof call>) => Promise<Result>;
  return {
    get: (key, query) => typed(key, { query: query as object | undefined }),
    post: (key, body) => typed(key, { body: body as object }),
    upload: (file, query) => typed('POST /api/transfer/upload', { file, query }),
  };
}
