import { join } from 'node:path';
import {
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  prepareEnsemble,
  serverCommand,
} from '../../harness/index.ts';
import type { Suite } from '../report.ts';
import { compareKazoo, type KazooRun } from './kazoo.ts';

/** Runs kazoo's `reconfig` tests on three of Apache's members and on three of ours. */
export const kazooReconfigSuite: Suite = {
  name: 'kazoo reconfig',
  tag: 'release',
  run: async (report) => {
    await installApacheVersion(NEWEST_APACHE);
    await compareKazoo(report, reconfigurable);
  },
};

const reconfigurable: KazooRun = {
  groups: [['client']],
  pytest: ['-k', 'Reconfig'],
  env: {},
  prepare: async (kind) => {
    const program = kind === 'apache' ? NEWEST_KIND : kind;
    const ensemble = await prepareEnsemble({
      members: [program, program, program],
      label: 'kazoo-reconfig',
      config: {
        reconfigEnabled: 'true',
        maxClientCnxns: '0',
        preAllocSize: '1024',
        // The super user's password is "test".
        'DigestAuthenticationProvider.superDigest': 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=',
      },
    });
    return ensemble.members.map(({ server }) => {
      const { file, args } = serverCommand(program, join(server.dir, 'zoo.cfg'));
      return { argv: [file, ...args], port: server.port, log: join(server.dir, 'server.log') };
    });
  },
};
