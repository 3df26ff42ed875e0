/** A failing browser test should fail quickly while somebody is waiting for it, ms. */
const LOCAL_TIMEOUT_MS = 15_000;

/** Returns the timeout of a browser action or assertion. CI and the release check share their CPU, so they get `longMs`. */
export function browserTimeoutMs(longMs: number): number {
  return process.env.CI || process.env.TEST_LONG_TIMEOUTS ? longMs : LOCAL_TIMEOUT_MS;
}
