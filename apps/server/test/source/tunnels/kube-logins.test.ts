import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { type KubectlCommandOptions, KubeLogins } from '../../../src/source/tunnels/kube-logins.ts';

// The first login takes a person ten seconds.
const kubeLogins = new KubeLogins(async () => {
  await new Promise((resolve) => setTimeout(resolve, 10_000));
  return { output: null, errors: '', isMissing: false };
});

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Starts the first command after a login, when it is still unknown whether the plugin has a cache. */
async function startCommand(pluginUser: string) {
  const context = { name: 'test', namespace: 'shop', pluginUser };
  const abort = new AbortController();
  const commands: (KubectlCommandOptions & { finish: () => void })[] = [];
  const result = kubeLogins.withLogin(
    { context, at: 'test', signal: abort.signal, onLoginWait: () => undefined },
    (options) =>
      new Promise<void>((finish) => {
        commands.push({ ...options, finish });
        options.signal.addEventListener('abort', () => finish());
      }),
  );
  await vi.advanceTimersByTimeAsync(10_000);
  const command = commands[0]!;
  onTestFinished(() => command.finish());
  const abortRequest = async (): Promise<void> => {
    abort.abort();
    await expect(result).rejects.toThrow();
    await vi.advanceTimersByTimeAsync(0);
  };
  return { context, command, abortRequest };
}

it("keeps a command's login open after its request is aborted, and then stops the command", async () => {
  const { command, abortRequest } = await startCommand('without-cache');
  const prompt = 'Open https://login.example.com and enter the code WXYZ';
  command.onErrors?.(prompt);
  await vi.advanceTimersByTimeAsync(1_000);
  await abortRequest();
  expect([command.signal.aborted, kubeLogins.pending?.prompt]).toEqual([false, prompt]);
  command.finish();
  await vi.advanceTimersByTimeAsync(0);
  expect([command.signal.aborted, kubeLogins.pending]).toEqual([true, null]);
});

it('does not mistake an aborted command for a fast plugin', async () => {
  const { context, command, abortRequest } = await startCommand('slow');
  await abortRequest();
  expect([command.signal.aborted, kubeLogins.isCached(context)]).toEqual([true, false]);
});
