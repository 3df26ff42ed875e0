import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { layOut } from '../../src/embedded/layout.ts';
import { endEnsembles, newFolder } from './ensemble-fixture.ts';

afterEach(endEnsembles);

/** Above the ports of embedded ensembles, which other tests may take between two layouts, and below ephemeral ones. */
const QUIET_PORTS = 31_500;

const ports = (members: Awaited<ReturnType<typeof layOut>>): number[] =>
  members.flatMap(({ clientPort, quorumPort, electionPort }) => [clientPort, quorumPort, electionPort]);

describe('the layout of an embedded ensemble', () => {
  it('has three voters and one observer in a new directory, each with its own ports', async () => {
    const members = await layOut(newFolder(), null, true);
    expect(members.map(({ sid, role }) => [sid, role])).toEqual([
      [1, 'voter'],
      [2, 'voter'],
      [3, 'voter'],
      [4, 'observer'],
    ]);
    expect(new Set(ports(members)).size).toBe(12);
  });

  it('stays the same after a restart', async () => {
    const folder = newFolder();
    const first = await layOut(folder, { voters: 5, observers: 0 }, true, {}, QUIET_PORTS);
    expect(await layOut(folder, null, true)).toEqual(first);
    expect(await layOut(folder, { voters: 5, observers: 0 }, false)).toEqual(first);
  });

  it('replaces only those ports that other programs use', async () => {
    const folder = newFolder();
    const first = await layOut(folder, { voters: 3, observers: 0 }, true, {}, QUIET_PORTS);
    const taken = first[1]?.electionPort as number;
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(taken, '127.0.0.1', resolve));
    const second = await layOut(folder, null, true);
    server.close();
    const changed = ports(second).filter((port, at) => port !== ports(first)[at]);
    expect(changed).toHaveLength(1);
    expect(ports(second)).not.toContain(taken);
  });

  it('uses the chosen ports between members, and keeps them', async () => {
    const folder = newFolder();
    const size = { voters: 2, observers: 0 };
    let quorumPort = 20_000;
    let members: Awaited<ReturnType<typeof layOut>> | null = null;
    // Other tests may use some ports, so look for four free ones in a row.
    while (members === null) {
      quorumPort += 4;
      members = await layOut(folder, size, true, { quorumPort }).catch((error: Error) => {
        expect(error.message).toContain('(--quorum-port): it is in use');
        return null;
      });
    }
    const inner = members.map((member) => [member.quorumPort, member.electionPort]);
    expect(inner).toEqual([
      [quorumPort, quorumPort + 1],
      [quorumPort + 2, quorumPort + 3],
    ]);
    expect(new Set(ports(members)).size).toBe(6);
    expect(await layOut(folder, size, true)).toEqual(members);
    await expect(layOut(folder, size, true, { clientPort: quorumPort, quorumPort })).rejects.toThrow(
      `--quorum-port: port ${quorumPort} is already a member's client port`,
    );
  });

  it('has one standalone member in a directory from before ensembles', async () => {
    const folder = newFolder();
    mkdirSync(join(folder, 'member-1'));
    expect(await layOut(folder, null, true)).toMatchObject([{ sid: 1, role: 'voter' }]);
  });

  it.each([
    [{ voters: 0, observers: 0 }, '0 members: must be a number from 1 to 9'],
    [{ voters: 10, observers: 0 }, '10 members: must be a number from 1 to 9'],
    [{ voters: 3, observers: 10 }, '10 observers: must be a number from 0 to 9'],
    [{ voters: 1, observers: 1 }, 'and cannot have observers'],
  ])('refuses the size %j', async (size, message) => {
    await expect(layOut(newFolder(), size, true)).rejects.toThrow(message);
  });

  it('is refused, not guessed, if its file cannot be read', async () => {
    const folder = newFolder();
    for (const text of [
      '',
      '{',
      '{"version":1,"members":[]}',
      '{"version":1,"members":[{"sid":"1"}]}',
      '[]',
    ]) {
      writeFileSync(join(folder, 'ensemble.json'), text);
      await expect(layOut(folder, null, true)).rejects.toThrow('cannot be read as a list of members');
      expect(readFileSync(join(folder, 'ensemble.json'), 'utf8')).toBe(text);
    }
  });
});
