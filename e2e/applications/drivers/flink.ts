import { readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { freePort, freePorts } from '../../harness/free-port.ts';
import { until } from '../../harness/until.ts';
import { requirePackages } from '../../interop/debian-packages.ts';
import { type Driver, fromFix } from '../driver.ts';
import { ask, type Site } from '../site.ts';

const VERSION = '1.20.1';
const JOB_MANAGER = 'org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint';
const TASK_MANAGER = 'org.apache.flink.runtime.taskexecutor.TaskManagerRunner';
const PORTS = 20;
/** Flink exits through the security manager, which Java 24 removed. On Java 25, a JobManager outlives its fatal error. */
const DEBIAN_JAVA = '/usr/lib/jvm/default-java/bin/java';

export const flink: Driver = {
  kind: 'flink',
  name: `Flink ${VERSION}`,
  outage: "the JobManagers are killed, and the job's file is gone",
  async start(site) {
    const artifacts = ['clients', 'streaming-java'].map(
      (name) => `org.apache.flink:flink-${name}:${VERSION}`,
    );
    await site.installJava(
      `flink-${VERSION}`,
      [...artifacts, 'org.slf4j:slf4j-simple:1.7.36'],
      'FlinkJob.java',
    );
    await requirePackages({ 'default-jre-headless': DEBIAN_JAVA });
    await configure(site);
    const conf = join(site.dir, 'conf');
    const java = (...args: string[]) => site.java(['java.util', 'java.lang'], ...args);
    const ports = [await freePort(), await freePort()];
    const startJobManager = (index: number) => {
      const rest = ['-D', `rest.port=${ports[index]}`, '-D', `rest.bind-port=${ports[index]}`];
      const args = java('-Djava.security.manager=allow', JOB_MANAGER, '--configDir', conf, ...rest);
      site.start(`jobmanager${index}`, DEBIAN_JAVA, args);
    };
    for (const index of ports.keys()) startJobManager(index);
    site.start('taskmanager', 'java', java(TASK_MANAGER, '--configDir', conf));
    await until('the TaskManager registers', () =>
      site.log('taskmanager').includes('Successful registration'),
    );
    await site.complete('java', java('FlinkJob', conf));
    const backup = join(site.dir, 'backup');
    return {
      async works() {
        const answers = await Promise.all(ports.map((port) => ask(`http://127.0.0.1:${port}/jobs/overview`)));
        return answers.some(
          (text) => /"state":"RUNNING"/.test(text ?? '') && /"running":[1-9]/.test(text ?? ''),
        );
      },
      async breakIt() {
        for (const index of ports.keys()) await site.stop(`jobmanager${index}`, 'SIGKILL');
        const storage = join(site.dir, 'ha/lab');
        const file = readdirSync(storage).find((name) => name.startsWith('submittedJobGraph')) ?? 'the job';
        renameSync(join(storage, file), backup);
        return { rule: 'application-gone', names: [file] };
      },
      async follow(finding) {
        fromFix(finding, /^(Check that a JobManager is running)/);
        startJobManager(0);
        await until('the JobManager exits', () => !site.isRunning('jobmanager0'));
        const message = fromFix(finding, /If it exits with "(.*?)"/);
        if (!site.log('jobmanager0').includes(message))
          throw new Error(`the JobManager did not log ${message}`);
        renameSync(backup, fromFix(finding, / file:(\/\S+)\)\. The job cannot/));
        startJobManager(0);
        return 'started a JobManager, which exited as foretold; restored the named file, and started it again';
      },
    };
  },
};

async function configure(site: Site): Promise<void> {
  const first = await freePorts(PORTS);
  const range = `${first}-${first + PORTS - 1}`;
  const each = (keys: readonly string[], value: string) => keys.map((key) => `${key}: ${value}`);
  const hosts = [
    'jobmanager.rpc.address',
    'jobmanager.bind-host',
    'taskmanager.host',
    'taskmanager.bind-host',
  ];
  const ranges = [
    'high-availability.jobmanager',
    'blob.server',
    'taskmanager.rpc',
    'metrics.internal.query-service',
  ];
  const sizes = ['task.heap', 'framework.heap', 'framework.off-heap', 'managed', 'jvm-metaspace'];
  const bounds = ['network.min', 'network.max', 'jvm-overhead.min', 'jvm-overhead.max'];
  const memory = [...sizes.map((name) => `${name}.size`), ...bounds].map(
    (name) => `taskmanager.memory.${name}`,
  );
  const lines = [
    'high-availability.type: zookeeper',
    'high-availability.cluster-id: lab',
    `high-availability.zookeeper.quorum: ${site.connectString}`,
    'high-availability.zookeeper.client.session-timeout: 15000',
    `high-availability.storageDir: file://${site.dir}/ha`,
    `state.checkpoints.dir: file://${site.dir}/checkpoints`,
    'web.submit.enable: false',
    `taskmanager.data.port: ${await freePort()}`,
    'taskmanager.cpu.cores: 1',
    'taskmanager.memory.task.off-heap.size: 0m',
    ...each([...hosts, 'rest.address', 'rest.bind-address'], '127.0.0.1'),
    ...ranges.map((name) => `${name}.port: ${range}`),
    ...each(memory, '64m'),
  ];
  site.write('conf/flink-conf.yaml', `${lines.join('\n')}\n`);
}
