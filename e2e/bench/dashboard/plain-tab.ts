import { setTimeout as delay } from 'node:timers/promises';
import type { CDPSession } from 'playwright';

const WAIT_MS = 30_000;

/**
 * A tab that Playwright does not control. Playwright's own tabs always count as visible. This tab becomes hidden when
 * another tab is activated, as it would for a real user.
 */
export class PlainTab {
  readonly #browser: CDPSession;
  readonly #targetId: string;
  readonly #sessionId: string;
  #serial = 0;

  private constructor(browser: CDPSession, targetId: string, sessionId: string) {
    this.#browser = browser;
    this.#targetId = targetId;
    this.#sessionId = sessionId;
  }

  static async open(browser: CDPSession, browserContextId: string): Promise<PlainTab> {
    const { targetId } = await browser.send('Target.createTarget', { url: 'about:blank', browserContextId });
    const { sessionId } = await browser.send('Target.attachToTarget', { targetId });
    return new PlainTab(browser, targetId, sessionId);
  }

  /** Shows this tab and hides the others of its window. */
  async activate(): Promise<void> {
    await this.#browser.send('Target.activateTarget', { targetId: this.#targetId });
  }

  async setSize(width: number, height: number): Promise<void> {
    const size = { width, height, deviceScaleFactor: 1, mobile: false };
    await this.#send('Emulation.setDeviceMetricsOverride', size);
  }

  async goto(url: string): Promise<void> {
    await this.#send('Page.navigate', { url });
  }

  /** Returns the value of a JavaScript expression. */
  async evaluate(expression: string): Promise<unknown> {
    const answer = (await this.#send('Runtime.evaluate', {
      expression,
      awaitPromise: true,
      returnByValue: true,
    })) as { result: { value?: unknown } };
    return answer.result.value;
  }

  /** Waits until the page has an element that matches the selector. */
  async waitFor(selector: string): Promise<void> {
    const untilMs = performance.now() + WAIT_MS;
    while ((await this.evaluate(`document.querySelector(${JSON.stringify(selector)}) !== null`)) !== true) {
      if (performance.now() > untilMs) throw new Error(`nothing on the page matches ${selector}`);
      await delay(100);
    }
  }

  #send(method: string, params: object): Promise<unknown> {
    this.#serial += 1;
    const id = this.#serial;
    return new Promise((resolve, reject) => {
      const hear = ({ sessionId, message }: { sessionId: string; message: string }): void => {
        const answer = JSON.parse(message) as { id?: number; result?: unknown; error?: { message: string } };
        if (sessionId !== this.#sessionId || answer.id !== id) return;
        this.#browser.off('Target.receivedMessageFromTarget', hear);
        if (answer.error === undefined) resolve(answer.result);
        else reject(new Error(`${method}: ${answer.error.message}`));
      };
      this.#browser.on('Target.receivedMessageFromTarget', hear);
      const message = JSON.stringify({ id, method, params });
      this.#browser.send('Target.sendMessageToTarget', { sessionId: this.#sessionId, message }).catch(reject);
    });
  }
}
