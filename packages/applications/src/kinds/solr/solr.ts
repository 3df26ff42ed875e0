import type { Application } from '../../application.ts';
import { en } from './en.ts';
import { readSolr } from './read.ts';
import { zh } from './zh.ts';
import { type SolrZnode, znodes } from './znodes.ts';

/** SolrCloud, from version 4 on. Its paths are defined in ZkStateReader.java. */
export const solr = {
  kind: 'solr',
  name: 'Solr',
  parts: [
    'aliases.json',
    'autoscaling',
    'autoscaling.json',
    'clusterprops.json',
    'clusterstate.json',
    'collections',
    'configs',
    'live_nodes',
    'node_roles',
    'overseer',
    'overseer_elect',
    'packages.json',
    'roles.json',
    'security.json',
    'solr.xml',
  ],
  traces: { marks: [['collections', 'overseer_elect']] },
  async recognise(_root, names) {
    if (!names.has('live_nodes')) return null;
    if (!names.has('collections') && !names.has('clusterstate.json')) return null;
    return names.has('overseer_elect') ? 'certain' : 'probable';
  },
  read: readSolr,
  columns: { units: { config: 'text' } },
  znodes,
  texts: { en, zh },
} satisfies Application<SolrZnode>;
