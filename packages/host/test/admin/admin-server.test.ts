import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { RawClient } from '../server/raw-client.ts';
import { type AdminFixture, startWithAdmin } from './admin-fixture.ts';

let fixture: AdminFixture | null = null;
afterEach(async () => {
  await fixture?.end();
  fixture = null;
});

describe('the AdminServer', () => {
  it('lists its commands as links, below the path in admin.commandURL', async () => {
    fixture = await startWithAdmin({ 'admin.commandURL': '/zk/' });
    const root = `http://127.0.0.1:${fixture.server.adminPort}`;
    const page = await (await fetch(`${root}/zk`)).text();
    expect(page).toMatch(/^<a href="\/zk\/configuration">configuration<\/a>\n<br\/>\n/);
    expect(page.match(/<br\/>/g)).toHaveLength(28);
    expect((await fetch(`${root}/zk/ruok`)).status).toBe(200);
    expect((await fetch(`${root}/commands/ruok`)).status).toBe(404);
  });

  it('answers by each name of a command, in the layout of Apache', async () => {
    fixture = await startWithAdmin();
    const { url } = fixture;
    const answers = ['watch_summary', 'wchs'].map(async (name) => (await fetch(`${url}/${name}`)).text());
    const expected = `{
  "num_connections" : 0,
  "num_paths" : 0,
  "num_total_watches" : 0,
  "command" : "watch_summary",
  "error" : null
}`;
    expect(await Promise.all(answers)).toEqual([expected, expected]);
    expect(await fixture.ask('connections')).toEqual({
      connections: [],
      secure_connections: [],
      command: 'connections',
      error: null,
    });
  });

  it('writes 64-bit session ids in full', async () => {
    fixture = await startWithAdmin();
    const client = await RawClient.dial(fixture.server.clientPort!);
    await client.open();
    const id = BigInt.asIntN(64, fixture.server.sessions()[0]!.id);
    const text = await (await fetch(`${fixture.url}/connections`)).text();
    expect(text).toContain(`"session_id" : ${id},`);
    expect(await (await fetch(`${fixture.url}/dump`)).text()).toContain(`[ ${id} ]`);
  });

  it('reports unknown commands and wrong arguments in the field "error"', async () => {
    fixture = await startWithAdmin();
    expect(await fixture.ask('nothing')).toEqual({ command: 'nothing', error: 'Unknown command: nothing' });
    expect(await fixture.ask('set_trace_mask?traceMask=x')).toEqual({
      error: 'setTraceMask requires long traceMask argument, got x',
      command: 'set_trace_mask',
    });
    expect(await fixture.ask('stmk?traceMask=15')).toMatchObject({ tracemask: 15, error: null });
    expect(await fixture.ask('gtmk')).toMatchObject({ tracemask: 15 });
    expect((await fetch(`${fixture.url}/ruok`, { method: 'PUT' })).status).toBe(405);
    expect((await fetch(`${fixture.url}/%zz`)).status).toBe(404);
  });

  it('is missing if its port is taken, and the server serves all the same', async () => {
    const blocker = createServer().listen(0, '127.0.0.1');
    await once(blocker, 'listening');
    const { port } = blocker.address() as { port: number };
    fixture = await startWithAdmin({ 'admin.serverPort': `${port}` });
    blocker.close();
    expect(fixture.server.adminPort).toBeNull();
    expect(fixture.server.view().serving).toBe(true);
    const lines = fixture.log.filter((line) => line.includes('AdminServer'));
    expect(lines).toHaveLength(1);
    expect(lines[0]).toContain(
      `WARN the AdminServer failed to start: cannot open port ${port} on 127.0.0.1 (admin.serverPort): it is in use`,
    );
  });
});
