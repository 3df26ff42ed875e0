import assert from 'node:assert/strict';
import { join } from 'node:path';
import { checkFiles } from '@vivarium/server';
import { drillNamed } from '../../drills/catalog.ts';
import type { DrillMember } from '../../drills/drill-member.ts';
import type { Scene } from '../../drills/scene.ts';
import { type RunningDrill, withDrill } from '../../drills/with-drill.ts';
import { run, vivariumCommand } from '../../harness/index.ts';
import type { Suite, SuiteReport } from '../report.ts';

const WAIT_MS = 300_000;
/** Longer than the timeout of the drill's large session, whose expiry must not stop the ensemble again. */
const EXPIRY_MS = 50_000;

async function until(scene: Scene, what: string, holds: () => Promise<boolean>): Promise<void> {
  for (const deadline = performance.now() + WAIT_MS; !(await holds()); await scene.wait(500))
    assert(performance.now() < deadline, `waited in vain until ${what}`);
}

const modesOf = (members: readonly DrillMember[]) => Promise.all(members.map((member) => member.mode()));

/** Does what a step says, on the members that it names. */
async function follow(
  scene: Scene,
  text: string,
  command: string,
  named: readonly DrillMember[],
): Promise<void> {
  const shell = async (line: string, cwd: string): Promise<void> => {
    const { code, stderr } = await run('sh', ['-c', line], { cwd, timeoutMs: WAIT_MS });
    assert.equal(code, 0, `${line}: ${stderr}`);
  };
  if (command === 'zkServer.sh stop') await Promise.all(named.map((member) => member.kill()));
  else if (command === 'zkServer.sh start') await scene.start([...named]);
  else if (command === 'zkServer.sh status')
    await until(scene, text, async () => !(await modesOf(named)).includes(undefined));
  else if (command.startsWith('vivarium '))
    await shell(
      command.replace('vivarium', [vivariumCommand.file, ...vivariumCommand.args].join(' ')),
      scene.dir,
    );
  else
    for (const { dir } of named)
      await shell(command, join(dir, text.includes('dataLogDir') ? 'txlog' : 'data'));
}

async function recover({ scene, strike }: RunningDrill, report: SuiteReport): Promise<void> {
  const { members } = scene;
  await scene.client(40).create('/acknowledged');
  if (strike !== undefined) {
    await strike();
    // The leader drops out at once, the others when the session expires. Their processes keep running.
    await scene.wait(EXPIRY_MS);
    await until(scene, 'no member serves', async () => !(await modesOf(members)).some(Boolean));
  }
  const paths = members.map(({ dir }) => `${join(dir, 'data')},${join(dir, 'txlog')}`);
  const { headline, copies, steps = [] } = await checkFiles({ paths });
  report.note(headline);
  let named = members;
  for (const { text, command } of steps) {
    const mentioned = members.filter((_, at) => text.includes(copies[at]?.name ?? assert.fail()));
    if (mentioned.length > 0 || /every member/.test(text)) named = mentioned.length > 0 ? mentioned : members;
    // The repair proposes a folder in the working directory.
    const here = command?.replaceAll(`${process.cwd()}/`, `${scene.dir}/`);
    if (here !== undefined) await follow(scene, text, here, named);
  }
  if (strike !== undefined) await scene.wait(EXPIRY_MS);
  assert.deepEqual((await modesOf(members)).sort(), ['follower', 'follower', 'leader']);
  for (const member of members) {
    const client = scene.client(41, { members: [member] });
    await client.get('/acknowledged');
    await client.create(`/after-${member.id}`);
  }
}

/** Goes from the outage of three drills to a serving ensemble, by following only the steps of the verdict. */
export const folderDrillsSuite: Suite = {
  name: 'folder drills',
  async run(report) {
    const setup = { kind: 'apache-3.9.6', whitelist: '*' } as const;
    await Promise.all(
      ['torn-log', 'epoch-files', 'ephemeral-fall'].map((name) =>
        report.check(`the steps end the outage of ${name}`, () =>
          withDrill(drillNamed(name), setup, (running) => recover(running, report)),
        ),
      ),
    );
  },
};
