import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  type ServerKind,
  startEnsemble,
} from '../../harness/index.ts';
import type { Suite } from '../report.ts';
import { subject } from '../subject.ts';
import { leadInTurn } from './leader-rounds.ts';

const theirs: ServerKind = NEWEST_KIND;

/** Tests that Apache's members and ours authenticate each other with SASL DIGEST-MD5, whichever of them leads. */
export const memberLoginsSuite: Suite = {
  name: 'member logins',
  tag: 'release',
  async run(report) {
    await installApacheVersion(NEWEST_APACHE);
    const config = {
      'quorum.auth.enableSasl': 'true',
      'quorum.auth.learnerRequireSasl': 'true',
      'quorum.auth.serverRequireSasl': 'true',
      'fips-mode': 'false',
      preAllocSize: '1024',
    };
    for (const members of [
      [theirs, theirs, subject],
      [subject, subject, theirs],
    ]) {
      const ensemble = await startEnsemble({
        members,
        tickTimeMs: 500,
        label: 'logins',
        config,
        jvmFlags: loginFlag(),
      });
      try {
        await leadInTurn(report, members.join(', '), ensemble);
      } finally {
        await ensemble.end();
      }
    }
  },
};

/** Writes a JAAS file with the members' credentials and returns the JVM flag that points to it. */
function loginFlag(): string {
  const file = join(freshDirectory('member-logins'), 'jaas.conf');
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule';
  writeFileSync(
    file,
    `QuorumServer { ${module} required user_zk="member secret"; };
QuorumLearner { ${module} required username="zk" password="member secret"; };
`,
  );
  return `-Djava.security.auth.login.config=${file}`;
}
