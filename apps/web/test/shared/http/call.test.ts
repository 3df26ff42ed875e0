import type { NodeView, SetResult } from '@vivarium/contract';
import { afterEach, describe, expect, expectTypeOf, it, vi } from 'vitest';
import { getAddress, postAddress } from '../../../src/shared/http/address.ts';
import { get, post } from '../../../src/shared/http/call.ts';
import { confirmationPrompt, faultOf } from '../../../src/shared/http/fault.ts';

afterEach(() => vi.unstubAllGlobals());

const SET = { path: '/a', data: '', version: 0, czxid: '0x1' };

function stubFetch() {
  const fetch = vi.fn(async (_address: string, _init: RequestInit) => Response.json({ ok: true }));
  vi.stubGlobal('fetch', fetch);
  return fetch;
}

describe('the API client', () => {
  it('encodes the query, and leaves out null and undefined', () => {
    expect(
      getAddress('/api/tree/children', { path: '/a b&c=中', after: '', at: null, order: undefined }),
    ).toBe('/api/tree/children?path=%2Fa%20b%26c%3D%E4%B8%AD&after=');
    expect(getAddress('/api/watches', { rows: null })).toBe('/api/watches');
  });

  it('adds the name of an ensemble, except to routes of the server', () => {
    expect(getAddress('/api/tree/node', { path: '/' }, 'pay')).toBe('/api/c/pay/tree/node?path=%2F');
    expect(getAddress('/api/server/me', {}, 'pay')).toBe('/api/server/me');
  });

  it('sends the method, the body and the signal', async () => {
    const fetch = stubFetch();
    const { signal } = new AbortController();
    expect(await get('/api/tree/node', { path: '/a' }, signal)).toEqual({ ok: true });
    await post('/api/tree/set', SET, signal);
    expect(fetch.mock.calls).toMatchObject([
      ['/api/tree/node?path=%2Fa', { method: 'GET', signal }],
      ['/api/tree/set', { method: 'POST', body: JSON.stringify(SET), signal }],
    ]);
  });

  describe.each([
    ['LIMIT_UNKNOWN', { uncheckedMembers: ['zk2', 'zk3'] }],
    ['UNMASKS', { unmask: true }],
    ['HARMS_APPLICATION', { harmful: true }],
  ])('a write that fails with %s', (code, confirmation) => {
    it.each([true, false])('is resent only if the user confirms it: %s', async (isConfirmed) => {
      const fault = { code, meaning: '', next: '', confirmations: [{ code, names: ['zk2', 'zk3'] }] };
      const fetch = stubFetch().mockResolvedValueOnce(Response.json(fault, { status: 428 }));
      const guard = { reviewed: true };
      const outcome = post('/api/tree/set', { ...SET, guard }).catch(faultOf);
      await expect.poll(() => confirmationPrompt.get()?.fault).toEqual(fault);
      confirmationPrompt.get()?.answer(isConfirmed);
      expect(await outcome).toMatchObject(isConfirmed ? { ok: true } : { code: 'WRITE_CANCELED' });
      const sent = fetch.mock.calls.map(([, { body }]) => JSON.parse(String(body)).guard);
      expect(sent).toEqual(isConfirmed ? [guard, { ...guard, ...confirmation }] : [guard]);
    });
  });

  it('does not let the answer for one write confirm a concurrent one', async () => {
    const refusal = (names: string[]) =>
      Response.json(
        { code: 'LIMIT_UNKNOWN', meaning: '', next: '', confirmations: [{ code: 'LIMIT_UNKNOWN', names }] },
        { status: 428 },
      );
    const fetch = stubFetch()
      .mockResolvedValueOnce(refusal(['zk1']))
      .mockResolvedValueOnce(refusal(['zk2']));
    const [first, second] = [1, 2].map(() => post('/api/tree/set', SET).catch(faultOf));
    expect(await second).toMatchObject({ code: 'LIMIT_UNKNOWN' });
    confirmationPrompt.get()?.answer(true);
    expect(await first).toMatchObject({ ok: true });
    const sent = fetch.mock.calls.map(([, { body }]) => JSON.parse(String(body)).guard);
    expect(sent).toEqual([undefined, undefined, { uncheckedMembers: ['zk1'] }]);
  });

  it.each(['', '{"children":["a"', '<html>'])('rejects the incomplete answer %j', async (body) => {
    stubFetch().mockResolvedValue(new Response(body));
    await expect(get('/api/tree/node', { path: '/' })).rejects.toMatchObject({
      fault: { code: 'UNREACHABLE' },
    });
  });

  // `npm run check` compiles this file, and fails if a line below an `@ts-expect-error` compiles.
  it('compiles only calls that match a route', async () => {
    stubFetch();
    expectTypeOf(await get('/api/tree/node', { path: '/' })).toEqualTypeOf<NodeView>();
    expectTypeOf(await post('/api/tree/set', SET)).toEqualTypeOf<SetResult>();
    // @ts-expect-error wrong URL
    await get('/api/tree/nodes', { path: '/' });
    // @ts-expect-error wrong method
    await get('/api/tree/set');
    // @ts-expect-error the route does not answer with JSON
    await get('/api/jobs/file', { id: 'a' });
    // @ts-expect-error missing query
    await get('/api/tree/node');
    // @ts-expect-error missing parameter
    await get('/api/tree/node', { at: '0x1' });
    // @ts-expect-error a required parameter cannot be null
    await get('/api/tree/node', { path: null });
    // @ts-expect-error misspelt parameter
    await get('/api/tree/node', { path: '/', revael: 'true' });
    // @ts-expect-error the route has no parameters
    await get('/api/sessions', { path: '/' });
    // @ts-expect-error wrong body
    await post('/api/tree/set', { ...SET, version: '0' });
    // @ts-expect-error the route does not accept JSON
    await post('/api/transfer/upload', {});
    // @ts-expect-error wrong result
    (await get('/api/tree/node', { path: '/' })) satisfies SetResult['stat'];
    // @ts-expect-error wrong URL of an upload
    postAddress('/api/transfer/uploads');
  });
});
