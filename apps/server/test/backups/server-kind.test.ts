import { describe, expect, it } from 'vitest';
import { serverIn } from '../../src/backups/make/server-kind.ts';

describe('the kind of server in a manifest', () => {
  it.each([
    ['Zookeeper version: 3.4.14-4c25d480, built on 03/06/2019 16:18 GMT', 'apache', '3.4.14'],
    ['Zookeeper version: 3.9.5-vivarium-0.1.0, built on 2026-11-22 00:00 UTC', 'vivarium', '0.1.0'],
    ['ClickHouse Keeper version: v24.8.4.13-lts-53195bc1', 'keeper', '24.8.4.13'],
  ])('is read from "%s"', (line, kind, version) => {
    expect(serverIn(`${line}\nLatency min/avg/max: 0/0/0\n`)).toEqual({ kind, version });
  });
});
