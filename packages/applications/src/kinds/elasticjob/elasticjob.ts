import { joinPath } from '@vivarium/jute';
import type { Application, Certainty } from '../../application.ts';
import { textIn } from '../../model/reading.ts';
import { en } from './en.ts';
import { readElasticJob, settingsIn } from './read.ts';
import { zh } from './zh.ts';
import { type ElasticJobZnode, ZNODES } from './znodes.ts';

/** Number of children that decide whether a znode is a namespace. */
const TRIED_MAX = 3;

/** ElasticJob. The root is a namespace, which has one child for each job (JobNodePath.java). */
export const elasticjob = {
  kind: 'elasticjob',
  name: 'ElasticJob',
  parts: [],
  isGeneral: true,
  traces: { marks: [['config', 'instances', 'servers']] },
  async recognise(root, names, tree) {
    if (root === '/') return null;
    const certaintyOf = async (name: string): Promise<Certainty | null> => {
      const parts = await tree.names(joinPath(root, name));
      if (typeof parts === 'string' || !parts.includes('config') || !parts.includes('servers')) return null;
      const config = await tree.node(joinPath(root, `${name}/config`));
      if (settingsIn(config) !== null) return 'certain';
      return textIn(config) === null && parts.includes('instances') && parts.includes('leader')
        ? 'probable'
        : null;
    };
    const tried = await Promise.all([...names].slice(0, TRIED_MAX).map(certaintyOf));
    return tried.includes('certain') ? 'certain' : tried.includes('probable') ? 'probable' : null;
  },
  read: readElasticJob,
  columns: { processes: { instances: 'count' }, units: { cron: 'text', shards: 'count' } },
  znodes: ZNODES,
  texts: { en, zh },
} satisfies Application<ElasticJobZnode>;
