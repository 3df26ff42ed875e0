import { count, many, span, type Wording } from '../../engine/texts.ts';

export const en = {
  silentSession: {
    title: 'Clients send heartbeats',
    noExpiries: 'No member reports when sessions expire; only a ZooKeeper leader does.',
    found: (v: {
      host: string | null;
      alias: string;
      silentMs: number;
      timeoutMs: number;
      ephemerals: number;
    }): Wording => ({
      text: `${v.host === null ? 'A client without a known address' : `The client at ${v.host}`} has gone silent`,
      evidence: `Session ${v.alias} was not heard for ${span(v.silentMs, 'en')}; its timeout is ${span(v.timeoutMs, 'en')}.`,
      source: 'dump of the leader',
      consequence:
        v.ephemerals === 0
          ? 'Its session expires unless it answers again.'
          : `If its session expires, ${many(v.ephemerals, 'ephemeral znode is', 'ephemeral znodes are')} deleted.`,
      fix: 'Check the client for long garbage collections, a starved CPU or a broken network.',
    }),
  },
  hostConnections: {
    title: 'Connections per host',
    found: (v: { host: string; name: string; connections: number; limit: number }): Wording => ({
      text: `${v.host} has ${many(v.connections, 'connection')} to ${v.name}`,
      evidence: `maxClientCnxns allows ${count(v.limit)} from one host.`,
      source: 'cons and conf',
      consequence:
        v.connections >= v.limit
          ? 'The member refuses further clients on that host.'
          : 'At the limit, the member refuses further clients on that host.',
      fix: 'Look for a program there that opens clients and does not close them. If all are needed, raise maxClientCnxns.',
    }),
  },
};
