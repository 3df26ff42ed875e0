import { expect, it } from 'vitest';
import { FLAGS } from '../src/commands/doctor/command.ts';
import { doctorOptionsOf } from '../src/commands/doctor/doctor.ts';
import { parseFlags } from '../src/flags/flag.ts';
import { Terminal } from '../src/terminal/terminal.ts';

const parse = async (line: string) =>
  doctorOptionsOf(parseFlags(FLAGS, line.split(' ')).flags, new Terminal({ ...process, env: {} }));

it('takes the connection flags of up, and watches for 15 s to 10 min by default', async () => {
  expect(await parse('--connect a:2181 --tap --admin-port 0')).toEqual({
    connect: 'a:2181',
    tap: true,
    adminPort: 0,
    forMs: 15_000,
    overtimeMs: 585_000,
  });
  const times = ['60s', '60', '2m'].map(
    async (time) => (await parse(`--json --for ${time} --connect-config c.yaml`)).forMs,
  );
  expect(await Promise.all(times)).toEqual([60_000, 60_000, 120_000]);
});

it.each([
  ['--json', 'specify the ensemble with --connect'],
  ['--connect a:2181 --for 0s', '--for 0s: must be a duration from 1s to 24h'],
  ['--connect a:2181 --for soon', '--for soon: must be'],
  ['--connect a:2181 --port 1', "Unknown option '--port'"],
  ['--connect a:2181 --admin-port x', '--admin-port x: must be a number'],
])('refuses %s', async (line, message) => {
  await expect(parse(line)).rejects.toThrow(message);
});
