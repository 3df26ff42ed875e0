import { expect, it } from 'vitest';
import { configuredMembers, setUpFaults } from '../src/index.ts';

const buildServerLines = (count: number): string[] =>
  Array.from({ length: count }, (_, at) => `server.${at + 1}=zk${at + 1}:2888:3888:participant`);
const THREE = buildServerLines(3).join('\n');
const ids = (...all: number[]) => all.map((id) => ({ id }));

it('lists the configured members that are not polled under ids that no polled member has', () => {
  expect(configuredMembers(`${THREE};0.0.0.0:2181`, ids(1), [2])).toEqual({
    members: [
      { id: 1001, server: 1, role: 'voter', unpolled: { name: 'server.1 (zk1)', address: '' } },
      { id: 1, server: 2, role: 'voter' },
      { id: 1003, server: 3, role: 'voter', unpolled: { name: 'zk3:2181', address: 'zk3:2181' } },
    ],
    strays: [],
  });
});

it('does not count a server twice that is named twice or whose id is unknown', () => {
  expect(configuredMembers(THREE, ids(1, 2), [1, 1]).strays).toEqual([2]);
  expect(configuredMembers(THREE, ids(1, 2), [1, null]).strays).toEqual([2]);
  expect(configuredMembers(THREE, ids(1, 2, 3), [1, null, null])).toEqual({
    members: [{ id: 1, server: 1, role: 'voter' }],
    strays: [],
  });
});

it('reads members and learners from /keeper/config', () => {
  const text = 'server.1=keeper-1:9234;participant;1\nserver.2=::1:9234;learner;0\n';
  expect(configuredMembers(text, ids(1), [1]).members).toEqual([
    { id: 1, server: 1, role: 'voter' },
    { id: 1002, server: 2, role: 'observer', unpolled: { name: '[::1]:9234', address: '' } },
  ]);
});

it('finds no difference between equal lists whose servers have several addresses and a role', () => {
  const text = `${THREE}\nserver.4=a:2888:3888|b:2889:3889:observer;0.0.0.0:2181\nversion=0`;
  const told = [1, 2, 3].map((id) => ({ id, text }));
  expect(setUpFaults(told, text)).toEqual([]);
});

it('gives each voter its group and weight', () => {
  const { members } = configuredMembers(
    `${THREE}\ngroup.7=1:2\ngroup.8=3\nweight.1=3`,
    ids(1, 2, 3),
    [1, 2, 3],
  );
  expect(members.map(({ group, weight }) => [group, weight])).toEqual([
    [7, 3],
    [7, 1],
    [8, 1],
  ]);
});
