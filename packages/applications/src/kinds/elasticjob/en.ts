import type { ApplicationMessages } from '../../application.ts';
import type { ElasticJobZnode } from './znodes.ts';

export const enTexts = { disabled: 'disabled in its settings' };

const STOPS = 'Running instances shut the job down, and stay so until their application restarts.';

export const en: ApplicationMessages<ElasticJobZnode> = {
  process: ['server', 'servers'],
  unit: ['job', 'jobs'],
  copy: ['server', 'servers'],
  roles: {
    jobServer: {
      noun: 'server',
      label: 'ElasticJob server',
      impact: 'It pauses its jobs until it has a new session. Other instances take over its shards.',
    },
  },
  columns: { name: 'Job', instances: 'Instances', cron: 'Schedule', shards: 'Shards' },
  legend: 'A server runs a job if it has an instance of it and is not DISABLED for it.',
  advice: {
    gone: () => ({
      consequence: 'No job of this namespace runs.',
      fix: 'The application that contains the jobs should run.',
    }),
    unitsDown: ({ units }) => {
      const [{ name, path, copies }] = units;
      const disabled = copies.find(({ state }) => state === 'disabled')?.process;
      return {
        consequence: `${units.length > 1 ? 'These jobs do' : `${name} does`} not run.`,
        fix:
          disabled === undefined
            ? `The application that contains ${name} should run. The ElasticJob console shows the state of the job.`
            : `The server ${disabled} is disabled for ${name}. Unless that is intended, enable it in the ElasticJob console, or set ${path}/servers/${disabled} to ENABLED.`,
      };
    },
  },
  znodes: {
    root: () => ({
      is: 'a namespace of scheduled jobs.',
      ifDeleted: `The settings of all jobs are lost. ${STOPS}`,
    }),
    job: ({ job }) => ({
      is: `the job ${job}. The value is its class.`,
      ifDeleted: `Its settings are lost. ${STOPS}`,
      ifChanged: 'An instance whose class differs from the value refuses to start.',
    }),
    config: ({ job }) => ({
      is: `the settings of the job ${job}. They override those in the code unless overwrite is set.`,
      ifDeleted:
        'The job fails until an instance restarts and writes the settings of its code. Changes made in the console are lost.',
      ifChanged: 'Running instances apply the settings at once.',
    }),
    instances: ({ job }) => ({ is: `the registration of running instances of ${job}.`, ifDeleted: STOPS }),
    server: ({ job, server }) => ({
      is: `whether ${server} may run the job ${job}.`,
      ifDeleted: `Instances on ${server} get no shards until they restart. If none runs there, the znode is a leftover.`,
      ifChanged: 'DISABLED takes the shards away from this server, and ENABLED lets it run the job again.',
    }),
    leader: ({ job }) => ({
      is: `the instance that assigns the shards of ${job}.`,
      ifDeleted: 'The instances elect a leader again.',
    }),
    sharding: ({ job }) => ({
      is: `the owners and states of the shards of ${job}.`,
      ifDeleted: 'A shard without an owner does not run until the shards are assigned again.',
    }),
  },
};
