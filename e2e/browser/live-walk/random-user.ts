import { expect, type Locator, type Page } from '@playwright/test';
import { type Control, pressOn, visibleControls } from '../real-input.ts';
import { at, diceOf } from './dice.ts';

/** Makes a walk's seeded choices, and carries them out with only the pointer and the keyboard. */
export class RandomUser {
  readonly log: string[] = [];
  readonly #page: Page;
  readonly #random: () => number;

  constructor(page: Page, seed: number) {
    this.#page = page;
    this.#random = diceOf(seed);
  }

  chance(probability: number): boolean {
    return this.#random() < probability;
  }

  pick<T>(all: readonly T[]): T {
    return at(all, this.#random());
  }

  take<T>(from: T[]): T {
    return from.splice(Math.floor(this.#random() * from.length), 1)[0]!;
  }

  press(target: Locator): Promise<void> {
    return pressOn(target, this.#holdMs());
  }

  /** Presses one of the visible matches, and returns it. */
  async pressAny(targets: Locator): Promise<Control> {
    const control = this.pick(await visibleControls(targets));
    this.log.push(`(${control.row} ${control.label.slice(0, 40)})`);
    await this.#page.mouse.click(control.x, control.y, { delay: this.#holdMs() });
    return control;
  }

  async key(key: string): Promise<void> {
    this.log.push(`[${key}]`);
    await this.#page.keyboard.press(key);
  }

  /** Types key by key, without waiting for the focus, and expects each character to reach the control with this label. */
  async type(text: string, label: string): Promise<void> {
    const recorder = await this.#page.evaluateHandle(() => {
      const received: string[] = [];
      const record = ({ data, target }: InputEvent): void => {
        received.push(`${data} in ${(target as Element).ariaLabel}`);
      };
      addEventListener('beforeinput', record, true);
      return () => {
        removeEventListener('beforeinput', record, true);
        return received;
      };
    });
    await this.#page.keyboard.type(text);
    const received = await recorder.evaluate((stop) => stop());
    expect(received, `"${text}" was typed into "${label}", but arrived as: ${received.join(', ')}`).toEqual(
      [...text].map((character) => `${character} in ${label}`),
    );
  }

  #holdMs(): number {
    return 50 + 100 * this.#random();
  }
}
