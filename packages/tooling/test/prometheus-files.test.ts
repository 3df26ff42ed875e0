import { expect, it } from 'vitest';
import { isMap, parseDocument } from 'yaml';
import { buildGrafanaDashboard } from '../scripts/steps/grafana-dashboard.ts';
import { text } from './sources.ts';

const DIRECTORY = 'apps/server/prometheus';
const SERVER_HEADER = ` The rules of alerts.yml that monitor Vivarium itself. Use this file instead of that one if Vivarium sends its own alerts.
 VivariumDown expects a scrape job whose name contains "vivarium".`;

it('ships the Grafana dashboard that the SDK builds; renew it with --update', async () => {
  const json = `${JSON.stringify(buildGrafanaDashboard(), null, 2)}\n`;
  await expect(json).toMatchFileSnapshot(`../../../${DIRECTORY}/grafana-dashboard.json`);
});

it('queries only stable metrics in the Grafana dashboard', () => {
  const [stable = ''] = text('docs/reference/metrics.md').split('## Internal metrics');
  const documented = new Set(stable.match(/(?<=^\| `)vivarium_\w+/gm));
  const queried = new Set(JSON.stringify(buildGrafanaDashboard()).match(/vivarium_\w+/g));
  expect(queried.size).toBeGreaterThan(20);
  expect([...queried.difference(documented)]).toEqual([]);
});

it('ships the vivarium-server group of alerts.yml alone; renew it with --update', async () => {
  const rules = parseDocument(text(`${DIRECTORY}/alerts.yml`));
  const groups = rules.get('groups') as { items: unknown[] };
  groups.items = groups.items.filter((group) => isMap(group) && group.get('name') === 'vivarium-server');
  expect(groups.items).toHaveLength(1);
  const body = rules
    .toString({ lineWidth: 0 })
    .replace(/^(#.*\n)+/, '')
    .replace(/^groups:\n\s*\n/, 'groups:\n');
  const header = SERVER_HEADER.replace(/^/gm, '#');
  await expect(`${header}\n${body}`).toMatchFileSnapshot(`../../../${DIRECTORY}/server-alerts.yml`);
});
