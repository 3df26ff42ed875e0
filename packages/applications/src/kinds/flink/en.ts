import { count, type FindingText } from '@vivarium/base';
import type { ApplicationMessages, Names } from '../../application.ts';
import type { Unit } from '../../model/model.ts';
import type { FlinkZnode } from './znodes.ts';

export const enTexts = {
  starting: 'starting',
  checkpointsFail: (job: string, last: number, failed: number): FindingText => ({
    text: `job ${job} is not completing checkpoints`,
    evidence: `${count(failed)} checkpoints have started since checkpoint ${last}, and none has completed.`,
    source: 'the job’s checkpoint counter',
    consequence:
      'Transactional sinks are not committing, and after a failure the job will repeat all work since that checkpoint.',
    fix: 'Check why the last checkpoint failed. Common causes are backpressure and unreachable checkpoint storage.',
  }),
};

/** Says what it means if the file of a job is gone. A JobManager then exits at every start. */
function ifUnrecoverable(units: readonly Unit[] = []): string {
  const [job] = units;
  if (job === undefined) return '';
  const file = typeof job.cells?.file === 'string' ? ` (for ${job.name}, this is ${job.cells.file})` : '';
  return ` If it exits with "Could not recover job", that job’s stored file is missing${file}. The job cannot be recovered without that file. Keep the job’s znodes, because they identify its last checkpoint.`;
}

const plan = ({ job }: Names) => ({
  is: `submitted job ${job}. It points to the file that a JobManager uses to recover the job.`,
  ifDeleted:
    'The job is not recovered after the next leader change, and the JobManager may stop it immediately. Flink’s own command cancels the job and, by default, discards its checkpoints.',
});
const counter = ({ job }: Names) => ({
  is: `the next checkpoint ID for job ${job}.`,
  ifDeleted: 'Checkpoints fail, or their IDs restart and collide with stored ones.',
});
const checkpoints = ({ job }: Names) => ({
  is: `pointers to the completed checkpoints for job ${job}.`,
  ifDeleted:
    'After the next leader change, the job restarts without these checkpoints and loses their state.',
});
const latch = () => ({
  is: 'the JobManager leader election.',
  ifDeleted: 'Another JobManager may take over, which restarts all jobs from their checkpoints.',
});

export const en: ApplicationMessages<FlinkZnode> = {
  process: ['JobManager', 'JobManagers'],
  unit: ['job', 'jobs'],
  copy: ['JobManager', 'JobManagers'],
  roles: {
    jobManager: {
      noun: 'JobManager',
      label: 'JobManager',
      impact: 'Its jobs will be suspended, and the next leader will restart them from their checkpoints.',
    },
    standbyJobManager: {
      noun: 'standby JobManager',
      label: 'standby JobManager',
      impact: 'It will no longer be able to take over. Running jobs are not affected.',
    },
  },
  leaders: { leader: 'leader' },
  columns: { name: 'Job', checkpoint: 'Last checkpoint', checkpointAt: 'Completed', file: 'Stored in' },
  legend:
    'ZooKeeper shows which JobManager owns a job, but not whether the job’s tasks are running. TaskManagers do not own any znodes.',
  advice: {
    gone: ({ model: { units } }) => ({
      consequence: 'No jobs are running, and none can be submitted.',
      fix: `Check that a JobManager is running.${ifUnrecoverable(units)}`,
    }),
    noLeader: ({ model: { units } }) => ({
      consequence: 'No jobs are running, and none can be submitted.',
      fix: `A JobManager has joined the election but has not published its address. Check its log.${ifUnrecoverable(units)}`,
    }),
    leaderChanges: () => ({
      consequence: 'Each leader change restarts all jobs from their last checkpoints.',
      fix: 'Check the JobManager logs for fatal errors and lost ZooKeeper connections. With high-availability.zookeeper.client.tolerate-suspended-connections enabled, a brief disconnection does not revoke leadership.',
    }),
    unitsDown: ({ units }) => ({
      consequence: 'These jobs are stored, but no JobManager is running them.',
      fix: `Search the leading JobManager’s log for ${units[0].name}. The JobManager may still be restoring the job or may be failing to clean up after it.`,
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
      is: 'the leading JobManager’s addresses, which TaskManagers and clients use to find it.',
      ifDeleted:
        'TaskManagers and clients cannot find the leader until it writes its address again, and jobs may restart.',
    }),
    root: () => ({
      is: 'the jobs, checkpoints, and leader of one cluster.',
      ifDeleted:
        'Jobs cannot be recovered. Each job must be resubmitted from a savepoint or retained checkpoint.',
    }),
  },
  oldTree:
    'An older tree may point to checkpoints that have since been deleted and may restart finished jobs. Stop the JobManagers first, and start the jobs from savepoints.',
};
