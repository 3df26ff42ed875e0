import { showWatches } from '../../../browser/node-menu.ts';
import { expect } from '../test.ts';
import type { Tasks, User } from './user.ts';

const SERVICES = ['Order', 'OrderQuery', 'Refund', 'Payment', 'Stock', 'Coupon'].map(
  (name) => `com.example.mall.order.api.${name}Service`,
);
const SERVICE = SERVICES[0]!;
const DB_URL = 'jdbc:mysql://db1.example.com:3306/shop?useSSL=true&characterEncoding=utf8';

const urlOf = (service: string): string =>
  `dubbo://10.20.3.42:20880/${service}?application=mall&interface=${service}&side=provider&timestamp=1767000000000&version=1.0.0`;
const providerOf = (service: string): string =>
  `/dubbo/${service}/providers/${encodeURIComponent(urlOf(service))}`;

/** Creates the znodes that the reading tasks share. */
export async function fillTree(user: User): Promise<void> {
  for (const service of SERVICES) {
    await user.given({ [`/dubbo/${service}/providers`]: '' });
    await user.other.create(providerOf(service), '10.20.3.42', { mode: 'ephemeral' });
  }
  await user.given({ '/config/db.url': DB_URL, '/config/app.json': '{"pool":20,"on":true}', '/queue': '' });
  await Promise.all(Array.from({ length: 2_000 }, (_, n) => user.other.create(`/queue/task-${n}`)));
}

export const READING: Tasks = {
  async 'expand the tree to a deep znode'(user) {
    for (const path of ['/dubbo', `/dubbo/${SERVICE}`, `/dubbo/${SERVICE}/providers`])
      await user.row(path).dblclick();
    const label = (path: string) => user.row(path).locator('[data-label]');
    await expect(label(providerOf(SERVICE))).toHaveAttribute('data-label', '10.20.3.42:20880…');
    await user.row('/dubbo').click();
    for (const service of SERVICES) {
      const name = label(`/dubbo/${service}`);
      await expect(name).toHaveAttribute('data-label', new RegExp(`${service.split('.').at(-1)}$`));
      expect(await name.evaluate((box) => box.scrollWidth <= box.clientWidth)).toBe(true);
    }
    await expect(user.page.getByRole('grid', { name: 'Child znodes' }).getByRole('rowheader')).toHaveCount(
      SERVICES.length,
    );
  },
  async 'paste a path'(user) {
    await user.open('/config/db.url ');
    await expect(user.editor).toHaveText(DB_URL);
  },
  async 'find a part of a name, also of a znode that was just created'(user) {
    const { page } = user;
    await page.getByLabel('Search names, values or a path').fill('task-1999');
    await page.getByRole('link', { name: '/queue/task-1999' }).click();
    await user.isAt('/queue/task-1999');
    await user.given({ '/fresh/just-created': '' });
    await page.keyboard.press('Control+k');
    await user.dialog.getByRole('combobox').fill('just-cr');
    await user.dialog.getByRole('option', { name: '/fresh/just-created' }).click();
    await user.isAt('/fresh/just-created');
  },
  async 'find a part of a value'({ page }) {
    await page.getByLabel('Search names, values or a path').fill('db1.example');
    await page.getByRole('button', { name: 'Search values too' }).click();
    await expect(page.locator('[data-result="/config/db.url"]')).toContainText('db1.example');
  },
  async 'find a Dubbo provider by host and port, and read its URL'({ page }) {
    await page.getByLabel('Search names, values or a path').fill('10.20.3.42:20880');
    await expect(page.getByTestId('matches')).toHaveText(`${SERVICES.length} names match`);
    await page.getByRole('link', { name: urlOf(SERVICE) }).click();
    await expect(page.getByTestId('node-path')).toContainText('/providers/10.20.3.42:20880');
    const heading = page.getByTestId('node-name');
    await expect(heading).toHaveText(urlOf(SERVICE));
    expect(await heading.evaluate((box) => box.scrollHeight <= box.clientHeight)).toBe(true);
    await expect(page.getByRole('main')).not.toContainText('%3A');
  },
  async 'read one-line JSON formatted'(user) {
    await user.open('/config/app.json');
    await expect(user.page.locator('.cm-line')).toHaveCount(4);
  },
  async 'read Stat and the owner'(user) {
    const id = `0x${(await user.other.exists(providerOf(SERVICE)))?.ephemeralOwner.toString(16)}`;
    await user.open(providerOf(SERVICE), 'Stat');
    await expect(user.page.locator('[data-stat=ephemeralOwner]')).toHaveText(id);
    await showWatches(user.page);
    await expect(user.page.getByText('This znode belongs to session')).toContainText(id);
    await user.open(`/dubbo/${SERVICE}/providers`, 'Children');
    await expect(user.page.getByRole('link', { name: id })).not.toHaveAttribute('href', new RegExp(id));
  },
  async 'see another client’s change'(user) {
    await user.given({ '/flag': 'before' });
    await user.open('/flag');
    await expect(user.editor).toHaveText('before');
    await user.other.setData('/flag', 'after');
    await expect(user.editor).toHaveText('after');
  },
  async 'copy a path; Back, a reload and the menu keep the place'(user) {
    await user.choose('/config/db.url', 'Copy path');
    await expect.poll(() => user.page.evaluate('navigator.clipboard.readText()')).toBe('/config/db.url');
    for (const path of ['/config/app.json', '/config']) await user.row(path).click();
    await user.page.goBack();
    await user.isAt('/config/app.json');
    await user.page.reload();
    await user.isAt('/config/app.json');
    await user.visit('Shell');
    await expect(user.page.getByRole('log')).toBeVisible();
    await user.visit('Tree');
    await user.isAt('/config/app.json');
  },
  async 'see a folder’s keys and values'(user) {
    await user.open('/config', 'Children');
    const value = user.page.getByRole('grid', { name: 'Child znodes' }).getByText(DB_URL);
    expect(
      await value.evaluate(
        (box) => box.scrollWidth <= box.clientWidth && box.scrollHeight <= box.clientHeight,
      ),
    ).toBe(true);
  },
  async 'run ls, get and a four-letter command'(user) {
    await user.visit('Shell');
    for (const [line, answer] of Object.entries({
      'ls /config': 'app.json',
      'get /config/db.url': DB_URL,
      srvr: 'Mode: leader',
      mntr: 'Blocked on',
    })) {
      await user.page.getByRole('main').locator('textarea').fill(line);
      await user.page.keyboard.press('Enter');
      await expect(user.page.getByRole('article').last()).toContainText(answer);
    }
  },
  async 'filter and sort 2,000 children'(user) {
    await user.open('/queue', 'Children');
    await user.page.getByLabel('Find children').fill('task-199');
    await expect(user.page.getByTestId('children-count')).toHaveText('11 of 2,000 match');
    await user.press('Name', user.page.getByRole('grid', { name: 'Child znodes' }));
    await expect(
      user.page.getByRole('grid', { name: 'Child znodes' }).getByRole('rowheader').first(),
    ).toHaveText('task-1999');
  },
};
