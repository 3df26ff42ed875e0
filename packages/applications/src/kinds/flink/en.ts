import { count, type FindingText } from '@vivarium/base';
import type { ApplicationMessages, Names } from '../../application.ts';
import type { Unit } from '../../model/model.ts';
import type { FlinkZnode } from './znodes.ts';

export const enTexts = {
  starting: 'starting',
  checkpointsFail: (job: string, last: number, failed: number): FindingText => ({
    text: `the job ${job} completes no checkpoints`,
    evidence: `${count(failed)} checkpoints were started after number ${last}, and none has completed.`,
    source: "the job's checkpoint counter",
    consequence:
      'After a failure the job repeats all work since that checkpoint, and transactional sinks commit nothing.',
    fix: 'Read the reason of the last failed checkpoint. Back pressure and an unreachable checkpoint storage are common causes.',
  }),
};

/** Says what it means if the file of a job is gone. A JobManager then exits at every start. */
function ifUnrecoverable(units: readonly Unit[] = []): string {
  const [job] = units;
  if (job === undefined) return '';
  const file = typeof job.cells?.file === 'string' ? `: for ${job.name} it is ${job.cells.file}` : '';
  return ` If it exits with "Could not recover job", the stored file of that job is missing${file}. The job cannot be recovered without it. Keep the job's znodes: they name its last checkpoint.`;
}

const plan = ({ job }: Names) => ({
  is: `the submitted job ${job}. It points to the file from which a JobManager recovers the job.`,
  ifDeleted:
    "The job is not recovered after the next change of leader, and the JobManager can stop it at once. Flink's own command cancels the job, and by default discards its checkpoints.",
});
const counter = ({ job }: Names) => ({
  is: `the id of the next checkpoint of the job ${job}.`,
  ifDeleted: 'Checkpoints fail, or their ids start again and collide with stored ones.',
});
const checkpoints = ({ job }: Names) => ({
  is: `the pointers to the completed checkpoints of the job ${job}.`,
  ifDeleted:
    'After the next change of leader, the job restarts without these checkpoints and loses their state.',
});
const latch = () => ({
  is: 'the election of the leading JobManager.',
  ifDeleted: 'Another JobManager can take over, which restarts all jobs from their checkpoints.',
});

export const en: ApplicationMessages<FlinkZnode> = {
  process: ['JobManager', 'JobManagers'],
  unit: ['job', 'jobs'],
  copy: ['JobManager', 'JobManagers'],
  roles: {
    jobManager: {
      noun: 'JobManager',
      label: 'JobManager',
      impact: 'Its jobs are suspended. The next leader restarts them from their checkpoints.',
    },
    standbyJobManager: {
      noun: 'standby JobManager',
      label: 'standby JobManager',
      impact: 'It can no longer take over. Running jobs are not affected.',
    },
  },
  leaders: { leader: 'leader' },
  columns: { name: 'Job', checkpoint: 'Last checkpoint', checkpointAt: 'Completed', file: 'Stored in' },
  legend:
    'ZooKeeper shows which JobManager has a job, but not whether its tasks run. TaskManagers own no znodes.',
  advice: {
    gone: ({ model: { units } }) => ({
      consequence: 'No job runs, and none can be submitted.',
      fix: `A JobManager should run.${ifUnrecoverable(units)}`,
    }),
    noLeader: ({ model: { units } }) => ({
      consequence: 'No job runs, and none can be submitted.',
      fix: `A JobManager is in the election, but has not published its address. Read its log.${ifUnrecoverable(units)}`,
    }),
    leaderChanges: () => ({
      consequence: 'Each change restarts all jobs from their last checkpoints.',
      fix: 'Look in the logs of the JobManagers for fatal errors and lost connections to ZooKeeper. With high-availability.zookeeper.client.tolerate-suspended-connections, a short loss does not end the leadership.',
    }),
    unitsDown: ({ units }) => ({
      consequence: 'These jobs are stored, but no JobManager runs them.',
      fix: `Look for ${units[0].name} in the log of the leading JobManager. It may still be restoring the job, or failing to clean up after it.`,
    }),
  },
  znodes: {
    plan,
    graph: plan,
    counter,
    oldCounter: counter,
    checkpoints,
    oldCheckpoints: checkpoints,
    latch,
    oldLatch: latch,
    leader: () => ({
      is: 'the addresses of the leading JobManager, by which TaskManagers and clients find it.',
      ifDeleted:
        'TaskManagers and clients lose the leader until it writes its address again, and jobs can restart.',
    }),
    root: () => ({
      is: 'the jobs, checkpoints and leader of one cluster.',
      ifDeleted:
        'No job can be recovered. Each must be submitted again, from a savepoint or a retained checkpoint.',
    }),
  },
  oldTree:
    'An older tree can point to checkpoints that were deleted since, and can start finished jobs again. Stop the JobManagers first, and start the jobs from savepoints.',
};
