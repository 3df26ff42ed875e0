import { describe, expect, it } from 'vitest';
import { diagramNames, shortenerOf, shortNames } from '../src/ensemble/short-names.ts';

describe('short member names', () => {
  it('are the ports of one host, or the hosts with one port', () => {
    expect(diagramNames(['127.0.0.1:2181', '127.0.0.1:2182'])).toEqual([':2181', ':2182']);
    expect(shortNames(['10.0.0.1:2181', '10.0.0.2:2181'])).toEqual(['10.0.0.1', '10.0.0.2']);
    expect(shortNames(['zk1.example.com:2181', 'zk2.example.com:2181'])).toEqual(['zk1', 'zk2']);
  });

  it('keep everything that distinguishes them', () => {
    expect(shortNames(['a.x:1', 'a.y:1'])).toEqual(['a.x', 'a.y']);
    expect(shortNames(['a:1', 'a:2', 'b:1'])).toEqual(['a:1', 'a:2', 'b:1']);
    expect(shortNames(['zk-1', 'zk-2'])).toEqual(['zk-1', 'zk-2']);
    expect(shortNames(['one:2181'])).toEqual(['one:2181']);
  });
});

it('shortens the name of a configured member to its server line, and the addresses among themselves', () => {
  const names = ['a.example.com:2181', 'server.2 (b.example.com)', 'c.example.com:2181'];
  expect(shortNames(names)).toEqual(['a', 'server.2', 'c']);
});

const PODS = [0, 1, 2].map(
  (n) => `orders-zookeeper-${n}.orders-zookeeper-headless.shop.svc.cluster.local:2181`,
);

it('keeps the number of a pod and the word before it', () => {
  expect(shortNames(PODS)).toEqual(['zookeeper-0', 'zookeeper-1', 'zookeeper-2']);
});

it('shortens only whole names of members in a sentence', () => {
  const others = `my-${PODS[0]}, ${PODS[0]}0 and 10:30`;
  expect(shortenerOf(PODS)(`${PODS[1]}: no answer. ${others}`)).toBe(`zookeeper-1: no answer. ${others}`);
});

it('never gives two members the same name, whichever parts of their addresses differ', () => {
  const hosts = ['zk', 'orders-zookeeper-0', 'orders-zookeeper-1', 'billing-zookeeper-0', 'zookeeper-0']
    .flatMap((host) => [host, `${host}.east.example`, `${host}.east.test`])
    .concat('10.0.0.1', '10.0.0.2', '[::1]');
  const addresses = hosts.flatMap((host) => [`${host}:2181`, `${host}:2182`]);
  const after = (address: string): string[] => addresses.slice(addresses.indexOf(address) + 1);
  const ensembles = addresses.flatMap((a) => after(a).flatMap((b) => after(b).map((c) => [a, b, c])));
  for (const shorten of [shortNames, diagramNames])
    expect(ensembles.filter((names) => new Set(shorten(names)).size < 3)).toEqual([]);
});
