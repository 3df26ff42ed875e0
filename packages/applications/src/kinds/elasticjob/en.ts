import type { ApplicationMessages } from '../../application.ts';
import type { ElasticJobZnode } from './znodes.ts';

export const enTexts = { disabled: 'disabled in its configuration' };

const STOPS = 'Running instances shut down the job and do not resume it until their application restarts.';

export const en: ApplicationMessages<ElasticJobZnode> = {
  process: ['server', 'servers'],
  unit: ['job', 'jobs'],
  copy: ['server', 'servers'],
  roles: {
    jobServer: {
      noun: 'server',
      label: 'ElasticJob server',
      impact:
        'It will pause its jobs until it has a new session, and other instances will take over its shards.',
    },
  },
  columns: { name: 'Job', instances: 'Instances', cron: 'Schedule', shards: 'Shards' },
  legend: 'A server runs a job if it has an instance of that job and is not marked DISABLED for it.',
  advice: {
    gone: () => ({
      consequence: 'No jobs in this namespace are running.',
      fix: 'Check that the application that contains the jobs is running.',
    }),
    unitsDown: ({ units }) => {
      const [{ name, path, copies }] = units;
      const disabled = copies.find(({ state }) => state === 'disabled')?.process;
      return {
        consequence: `${units.length > 1 ? 'These jobs are' : `${name} is`} not running.`,
        fix:
          disabled === undefined
            ? `Check that the application that contains ${name} is running. The ElasticJob console shows the job’s state.`
            : `Server ${disabled} is disabled for ${name}. If this is not intended, enable it in the ElasticJob console or set ${path}/servers/${disabled} to ENABLED.`,
      };
    },
  },
  znodes: {
    root: () => ({
      is: 'a namespace of scheduled jobs.',
      ifDeleted: `The configuration of every job is lost. ${STOPS}`,
    }),
    job: ({ job }) => ({
      is: `the ${job} job. The value is its class name.`,
      ifDeleted: `The job’s configuration is lost. ${STOPS}`,
      ifChanged: 'An instance whose class does not match this value fails to start.',
    }),
    config: ({ job }) => ({
      is: `the configuration of the ${job} job. It overrides the configuration in code unless overwrite is set.`,
      ifDeleted:
        'The job fails until an instance restarts and writes the configuration from its code. Changes made in the console are lost.',
      ifChanged: 'Running instances apply the configuration immediately.',
    }),
    instances: ({ job }) => ({ is: `the registrations of running ${job} instances.`, ifDeleted: STOPS }),
    server: ({ job, server }) => ({
      is: `whether ${server} is allowed to run the ${job} job.`,
      ifDeleted: `Instances on ${server} get no shards until they restart. If no instance is running there, the znode is no longer in use.`,
      ifChanged: 'DISABLED removes this server’s shards, and ENABLED lets it run the job again.',
    }),
    leader: ({ job }) => ({
      is: `the instance that assigns shards for ${job}.`,
      ifDeleted: 'The instances elect a new leader.',
    }),
    sharding: ({ job }) => ({
      is: `the shard owners and states for ${job}.`,
      ifDeleted: 'A shard without an owner does not run until the shards are reassigned.',
    }),
  },
};
