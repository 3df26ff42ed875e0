import { test } from '@playwright/test';

/**
 * Lets CI repeat a failed test of the calling file once and list it as flaky. Not for tests of the main uses, durability,
 * undo, audit or access. `_reason` tells the reader what makes the file depend on timing.
 */
export function mayRepeat(_reason: string): void {
  test.describe.configure({ retries: process.env.CI === undefined ? 0 : 1 });
}
