import type { RecognisedApplication } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import type { ManagedOf } from '../../writes/jobs/works/tools.ts';
import { kafka } from './kafka.ts';

interface Manager {
  /** Children of the application's root in which old znodes without children are in use. */
  readonly parts: readonly string[];
  /** Returns the command that removes what a path belongs to. `below` is the path without `root` and a slash. */
  readonly command: (below: string, root: string) => string | null;
}

const sqlText = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`;

// Names go into a shell command only if they have no character that a shell interprets.
const MANAGERS: Readonly<Record<string, Manager>> = {
  kafka: {
    parts: kafka.parts,
    command(below) {
      const topic = /^(?:brokers|config)\/topics\/([\w.-]+)(?:\/|$)/.exec(below)?.[1];
      if (topic === undefined) return null;
      // The option takes a regular expression.
      return `kafka-topics.sh --bootstrap-server HOST:PORT --delete --topic '${topic.replaceAll('.', '\\.')}'`;
    },
  },
  clickhouse: {
    parts: ['tables'],
    command(below, root) {
      const [, table, replica] = /^(tables\/.+?)\/replicas\/([^/]+)/.exec(below) ?? [];
      if (table === undefined || replica === undefined) return null;
      return `SYSTEM DROP REPLICA ${sqlText(replica)} FROM ZKPATH ${sqlText(`${root}/${table}`)}`;
    },
  },
  solr: {
    parts: ['collections', 'configs', 'live_nodes', 'overseer', 'aliases.json', 'security.json'],
    command(below) {
      const collection = /^collections\/([\w.-]+)(?:\/|$)/.exec(below)?.[1];
      return collection === undefined ? null : `bin/solr delete -c ${collection}`;
    },
  },
};

/** Returns a function that says whether a znode belongs to an application with its own commands for deleting. */
export function managedBy(applications: readonly Pick<RecognisedApplication, 'root' | 'facts'>[]): ManagedOf {
  const known = applications.flatMap(({ root, facts }) => {
    const manager = MANAGERS[facts.kind];
    return manager === undefined ? [] : [{ root: root === '/' ? '' : root, manager }];
  });
  return (path) => {
    for (const { root, manager } of known) {
      if (!isWithin(path, root || '/')) continue;
      const below = path.slice(root.length + 1);
      if (manager.parts.includes(below.split('/', 1)[0] ?? ''))
        return { command: manager.command(below, root) };
    }
    return null;
  };
}
