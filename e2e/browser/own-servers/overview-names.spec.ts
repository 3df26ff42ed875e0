import { mayRepeat } from '../may-repeat.ts';
import { branchAt, overlappingNames } from '../overlaps.ts';
import { inBothStyles } from '../page-checks.ts';
import { test } from '../reused-page.ts';
import { expect, Vivarium } from '../vivarium.ts';

mayRepeat('measures the layout of a live page');

const WIDTHS = [1024, 1280, 1440, 1920];

test('names in the overview never cover each other in a tree of several thousand znodes @release', async ({
  page,
}) => {
  const vivarium = await Vivarium.start();
  try {
    const other = await vivarium.client();
    const applications = [
      'analytics',
      'billing',
      'clickhouse',
      'hbase',
      'kafka',
      'search-frontend',
      'services',
      'solr',
    ];
    for (const [at, name] of applications.entries()) {
      await other.create(`/${name}`);
      for (const part of ['replication-queue', 'instances-online', 'topics', 'table']) {
        await other.create(`/${name}/${part}`);
        const paths = Array.from({ length: 20 * (at + 2) }, (_, n) => `/${name}/${part}/entry-${n}`);
        await Promise.all(paths.map((path) => other.create(path)));
      }
    }
    await vivarium.open(page, '/c/local');
    await expect(branchAt(page, '/solr')).toBeVisible();
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: 900 });
      expect(await overlappingNames(page), `at ${width} px`).toEqual([]);
      expect(await page.getByRole('treeitem').count()).toBeGreaterThan(6);
    }
    await other.close();
  } finally {
    await vivarium.discard();
  }
});

test('names in the overview never cover each other with the large demo, in both languages @release', async ({
  page,
}) => {
  const vivarium = await Vivarium.up('--demo', 'large');
  try {
    await vivarium.open(page, '/c/local');
    for (const product of ['ClickHouse', 'HBase', 'Kafka', 'Solr'])
      await expect(page.getByRole('tree')).toContainText(`${product}, simulated`);
    await inBothStyles(page, async (style) => {
      for (const width of WIDTHS) {
        await page.setViewportSize({ width, height: 900 });
        expect(await overlappingNames(page), `${style}, at ${width} px`).toEqual([]);
      }
    });
  } finally {
    await vivarium.discard();
  }
});
