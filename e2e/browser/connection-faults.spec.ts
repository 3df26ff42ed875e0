import { FAULT_KINDS, stageConnectionFaults } from '../harness/connection-faults.ts';
import { expect, test } from './vivarium.ts';

test('the form names the cause of each connection fault, and the field to correct', async ({
  page,
  vivarium,
}) => {
  test.slow();
  const stage = await stageConnectionFaults();
  const submit = async (): Promise<void> => {
    await page.getByText('Tap, probe, logs, and AdminServer').click();
    await page.getByLabel('AdminServer port').fill('0');
    await page.getByRole('button', { name: 'Test and add' }).click();
  };
  const turnOnTls = async (): Promise<void> => {
    await page.locator('summary', { hasText: 'TLS' }).click();
    await page.getByLabel('The client port uses TLS').check();
  };
  try {
    await vivarium.open(page);
    for (const kind of FAULT_KINDS) {
      const { connect, tls, proxy, saslPassword, cause, setting } = stage.faults[kind];
      await page.goto(`${vivarium.origin}/add?servers=${encodeURIComponent(connect)}`);
      if (tls !== undefined) {
        await turnOnTls();
        await page.getByLabel('Server CA certificates').fill(stage.read(tls.ca));
        await page.getByLabel('Host name in the server certificates').fill(tls.serverName ?? '');
      }
      if (saslPassword !== undefined) {
        await page.locator('summary', { hasText: 'Credentials' }).click();
        await page.getByLabel('User (optional)').fill('ada');
        await page.getByLabel('Password', { exact: true }).fill(saslPassword);
        await page.getByRole('button', { name: 'SASL' }).click();
      }
      if (proxy !== undefined) {
        await page.locator('summary', { hasText: 'Proxy' }).click();
        await page.getByLabel('SOCKS5 proxy').fill(proxy);
      }
      await submit();
      await expect(page.getByTestId('reach-host')).toContainText(cause);
      if (setting !== undefined) await expect(page.getByTestId('reach-host')).toContainText(setting.form);
    }
    await page.goto(`${vivarium.origin}/add?servers=${stage.faults.wantsTls.connect}`);
    await turnOnTls();
    await page.getByLabel('Client certificate and key').fill(stage.read('server.pem'));
    await submit();
    await expect(page.getByText('There is no private key in “Client certificate and key”.')).toBeVisible();
  } finally {
    await stage.stop();
  }
});

test('the form refuses a password without a user @ci', async ({ page, vivarium }) => {
  await vivarium.open(page);
  await page.goto(`${vivarium.origin}/add?servers=${vivarium.members[0]}`);
  await page.getByText('Tap, probe, logs, and AdminServer').click();
  await page.getByLabel('AdminServer port').fill('0');
  const credentials = page.locator('summary', { hasText: 'Credentials' });
  await credentials.click();
  await page.getByLabel('Password', { exact: true }).fill('app:secret');
  await credentials.click();
  await page.getByRole('button', { name: 'Test and add' }).click();
  const user = page.getByLabel('User (optional)');
  await expect(user).toBeFocused();
  await expect(user).toHaveJSProperty(
    'validationMessage',
    'Enter the user for this password, or clear the password.',
  );
  await user.fill('app');
  await page.getByRole('button', { name: 'Test and add' }).click();
  await expect(page).toHaveURL(/\/c\//);
});
