// Stands in for kubectl where a test cannot afford a cluster. It reads its kubeconfig as JSON, in which `standIn` holds
// the API's objects by path and the address of the pods. Logins follow client-go's plugin/pkg/client/auth/exec/exec.go.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';

const args = process.argv.slice(2);
const flag = (name) => args.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
const { standIn, ...config } = JSON.parse(readFileSync(process.env.KUBECONFIG, 'utf8'));

function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}

/** The request timeout includes the plugin's time, but does not interrupt the plugin. */
function logIn() {
  const { context } = config.contexts.find(({ name }) => name === flag('context'));
  const exec = config.users?.find(({ name }) => name === context.user)?.user.exec;
  const [, amount, unit] = /(\d+)(\w+)/.exec(flag('request-timeout') ?? '3600s');
  const deadlineMs = performance.now() + amount * { ns: 0, ms: 1, s: 1_000 }[unit];
  const status = exec && spawnSync(exec.command, exec.args, { stdio: ['ignore', 'pipe', 'inherit'] }).status;
  const timeout = performance.now() >= deadlineMs ? ' (Client.Timeout exceeded while awaiting headers)' : '';
  const cause = status
    ? `getting credentials: exec: executable ${exec.command} failed with exit code ${status}`
    : 'context deadline exceeded';
  if (status || timeout) fail(`Unable to connect to the server: ${cause}${timeout}`);
}

function get() {
  logIn();
  const object = standIn.objects[flag('raw').split('?')[0]];
  if (object === undefined)
    fail('Error from server (NotFound): the server could not find the requested resource');
  process.stdout.write(JSON.stringify(object));
}

function portForward() {
  logIn();
  const port = Number(args.at(-1).slice(1));
  const server = createServer({ allowHalfOpen: true }, (local) => {
    const pod = connect({ host: standIn.podAddress, port, allowHalfOpen: true });
    pod.on('error', ({ code }) =>
      fail(
        `an error occurred forwarding ${port}: connection ${code === 'ECONNREFUSED' ? 'refused' : 'reset by peer'}`,
      ),
    );
    local.on('error', () => pod.end());
    local.pipe(pod).pipe(local);
  });
  server.listen(0, '127.0.0.1', () =>
    process.stdout.write(`Forwarding from 127.0.0.1:${server.address().port} -> ${port}\n`),
  );
}

if (args.includes('config')) process.stdout.write(JSON.stringify(config));
else if (args.includes('get')) get();
else portForward();
