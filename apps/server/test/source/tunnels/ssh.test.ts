// @module-tag needs-posix
import { readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { SshTransport } from '../../../src/source/tunnels/ssh.ts';
import { temporaryFolder } from '../../connections/desktop.ts';

it.each([
  ['administratively prohibited: open failed', 'sshHopForbidden', 'administratively prohibited'],
  [
    'connect failed: Name or service not known',
    'sshUnreachable',
    'connect failed: Name or service not known',
  ],
])('reports “%s” from the first hop of ProxyJump', async (message, tunnel, said) => {
  const folder = await temporaryFolder();
  const errors = `channel 0: open failed: ${message}\nstdio forwarding failed\nConnection closed by UNKNOWN port 65535`;
  writeFileSync(join(folder, 'ssh'), `#!/bin/sh\n[ "$1" = -G ] && exit\necho '${errors}' >&2\nexit 255\n`, {
    mode: 0o755,
  });
  vi.stubEnv('PATH', folder + delimiter + process.env.PATH);
  onTestFinished(() => void vi.unstubAllEnvs());
  const attempt = { signal: new AbortController().signal, isRetry: false, fail() {}, onLoginWait() {} };
  const started = new SshTransport({ kind: 'ssh', destination: 'inner.invalid', port: null }).start(attempt);
  await expect(started).rejects.toMatchObject({ reason: { tunnel, said } });
});

it.each([
  ['keeps the other settings', '', true],
  ['would change another setting', 'echo port 2222', false],
])('passes BatchMode to the hops of ProxyJump only in a file that %s', async (_, withFile, isPassed) => {
  const folder = await temporaryFolder();
  const script = `#!/bin/sh
if [ "$1" = -G ]; then echo proxyjump hop; echo streamlocalbindmask 0177; [ "$2" = -F ] && { ${withFile || ':'}; }; exit 0; fi
while [ $# -gt 0 ]; do [ "$1" = -F ] && cat "$2"; shift; done > '${folder}/config'
exit 255
`;
  writeFileSync(join(folder, 'ssh'), script, { mode: 0o755 });
  vi.stubEnv('PATH', folder + delimiter + process.env.PATH);
  vi.stubEnv('SSH_ASKPASS', undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  const attempt = { signal: new AbortController().signal, isRetry: false, fail() {}, onLoginWait() {} };
  const started = new SshTransport({ kind: 'ssh', destination: 'inner.invalid', port: null }).start(attempt);
  await expect(started).rejects.toMatchObject({ reason: { tunnel: 'sshOther' } });
  expect(readFileSync(join(folder, 'config'), 'utf8').startsWith('BatchMode yes\n')).toBe(isPassed);
});
