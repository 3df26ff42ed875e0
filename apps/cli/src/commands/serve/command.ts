import type { Declaration } from '../../flags/command.ts';

export const FLAGS = {
  config: { value: 'FILE', help: 'the configuration file' },
} as const;

export const SERVE: Declaration = {
  group: 'run',
  summary: 'run a team server with multiple ensembles, sign-in and roles',
  usage: ['serve [--config FILE]'],
  description: `Runs a team server until SIGTERM, using the ensembles, sign-in methods and roles in FILE, a vivarium.yaml
(docs/guide/team.md). The file is reloaded on SIGHUP and whenever it changes.`,
  flags: FLAGS,
  notes: `Start with this file, and create its account with "vivarium account add admin --config FILE":

  version: 1
  server:
    listen: 127.0.0.1:8180
  login: { local: true }
  access:
    - { role: admin, to: [local:admin], on: ['*'] }
  ensembles:
    - { name: prod, connect: 'zk1:2181,zk2:2181,zk3:2181' }

Without --config, settings come from environment variables (docs/reference/team-reference.md). A minimal set:

  VIVARIUM_ENSEMBLES_0_NAME=prod
  VIVARIUM_ENSEMBLES_0_CONNECT=zk1:2181,zk2:2181,zk3:2181
  VIVARIUM_ADMIN_PASSWORD_FILE=/run/secrets/admin`,
  examples: {
    'Run a team server': 'serve --config vivarium.yaml',
  },
};
