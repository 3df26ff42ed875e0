import type { Page } from '@playwright/test';

/** Selects a member on the Ensemble page, and chooses one of its actions. */
export async function actOnMember(page: Page, member: string, action: string): Promise<void> {
  await page.getByTestId(`member-card-${member}`).getByRole('rowheader').click();
  await page
    .getByRole('region', { name: member, exact: true })
    .getByRole('button', { name: 'Actions' })
    .click();
  await page.getByRole('menuitem', { name: new RegExp(`^${action}`) }).click();
}

/** Returns the word that the Mode column shows for a line such as `Mode: leader`. */
export function modeWordOf(line: string): string {
  return line.replace(/^Mode: (.)/, (_, first: string) => first.toUpperCase());
}
