import type { Declaration } from '../../flags/command.ts';

export const FLAGS = {
  connect: { value: 'HOST:PORT,…', help: 'servers to use; chroots, TLS and credentials are not supported' },
} as const;

export const DEMO: Declaration = {
  group: 'run',
  summary: 'run the demo clients against a test ensemble',
  usage: ['demo --connect HOST:PORT,…'],
  description: `Runs the "vivarium up" demo clients against a test ensemble, such as the one in docker-compose.yml, until Ctrl+C.
They create, change and delete znodes under /demo, with no undo. /demo remains until you delete it.`,
  flags: FLAGS,
  examples: {
    'Create traffic on a test ensemble': 'demo --connect localhost:2181',
  },
};
