import { mayRepeat } from './may-repeat.ts';
import { expect, test } from './vivarium.ts';

mayRepeat('waits for figures that are polled');

const WATCHERS = 12;

test('watches are listed by path and session, very many only on request, and a thundering herd is named @release', async ({
  page,
  vivarium,
  other,
  strays,
}) => {
  await other.create('/crowd');
  await other.create('/alone');
  const crowd = await Promise.all(Array.from({ length: WATCHERS }, () => vivarium.client()));
  try {
    for (const each of crowd) await each.exists('/crowd', { watch: () => undefined });
    await other.exists('/alone', { watch: () => undefined });

    const lists: string[] = [];
    page.on('request', (request) => {
      if (/\/api\/c\/local\/watches\?.*rows=/.test(request.url())) lists.push(request.url());
    });
    await vivarium.open(page, '/c/local/watches');
    await expect
      .poll(async () => Number.parseInt(await page.getByRole('heading', { level: 1 }).innerText(), 10))
      .toBeGreaterThan(WATCHERS);
    await expect(page.getByTestId('watch-rows').locator('tr[data-key]').first()).toContainText('/crowd');
    await expect(page.getByRole('region', { name: 'Sessions with the most watches' })).toContainText('0x');

    // Pretend that there are 5,000 watches. Listing so many puts load on the members, so the page must wait until the
    // user asks for the list.
    await page.route('**/api/c/local/watches', async (route) => {
      const response = await route.fetch();
      const list = await response.json();
      await route.fulfill({ response, json: { ...list, totals: { ...list.totals, watches: 5_000 } } });
    });
    expect(lists).not.toEqual([]);
    lists.length = 0;
    await page.reload();
    await expect(page.getByText(/only on request/)).toBeVisible();
    expect(lists).toEqual([]);
    await page.getByRole('button', { name: 'By path' }).click();
    await expect(page.getByTestId('thundering-herds')).toContainText(
      `a single change to /crowd wakes ${WATCHERS} sessions`,
    );
    const rows = page.getByTestId('watch-rows');
    await expect(rows.locator('tr[data-key="/crowd"]')).toContainText(`${WATCHERS}`);
    await expect(rows.locator('tr[data-key="/alone"]')).toContainText('0x');

    await page.getByRole('button', { name: 'By session' }).click();
    await expect(page).toHaveURL(/by=session/);
    await expect(rows).toContainText('/alone');

    await vivarium.open(page, '/c/local/watches?path=/alone');
    await expect(rows.locator('tr[data-key]')).toHaveCount(1);
    await rows.getByRole('link', { name: /^0x/ }).click();
    await expect(page).toHaveURL(/\/sessions\?id=s-/);
  } finally {
    await Promise.all(crowd.map((each) => each.close()));
  }
  expect(strays).toEqual([]);
});
