import { isatty } from 'node:tty';
import { stripVTControlCharacters } from 'node:util';
import { PLUGIN_FAILED } from './run-kubectl.ts';

/** A login that nobody can see is abandoned after this time, ms. */
const UNATTENDED_MS = 120_000;
/** A plugin that still runs this long after it has printed a URL is waiting for a person, ms. */
const PROMPT_MS = 500;
const OUTPUT_MAX = 8_192;
/** kubectl shares its standard error with the plugin. These are its own log lines and errors. */
const KUBECTL_LINE =
  /^(?:[IWEF]\d{4} .*|Unable to connect to the server.*|Error from server.*|.*getting credentials.*|error: .*(?:upgrad|dial).*)\n?/gm;

interface PluginRunOptions {
  readonly context: string;
  /** Whether the local user can see the prompt on a dashboard. */
  readonly hasDashboard: boolean;
  /** How long the plugin may run without a word before it counts as waiting for a person. */
  readonly silentMs: number;
  readonly onWait: () => void;
}

/** Follows the login plugin during one run of kubectl, and prints its prompt once it is waiting for a person. */
export class PluginRun {
  isWaiting = false;
  hasPrintedUrl = false;
  /** The end of kubectl's standard error. */
  errors = '';
  readonly #options: PluginRunOptions;
  readonly #abort = new AbortController();
  readonly #timers: NodeJS.Timeout[] = [];
  #hasEnded = false;

  constructor(options: PluginRunOptions) {
    this.#options = options;
    this.#schedule(() => this.#startWaiting(), options.silentMs);
  }

  get context(): string {
    return this.#options.context;
  }

  /** The plugin's output. It may contain a one-time code, so other users must not see it. */
  get prompt(): string {
    return pluginOutput(this.errors).trim();
  }

  /** Aborted if the login is canceled or has failed. */
  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  readonly onErrors = (text: string): void => {
    if (this.#hasEnded) return;
    this.errors = (this.errors + text).slice(-OUTPUT_MAX);
    if (this.isWaiting) process.stderr.write(pluginOutput(text));
    // kubectl would start a failed plugin again for each further request.
    if (PLUGIN_FAILED.test(this.errors)) this.cancel();
    if (this.hasPrintedUrl || !hasLoginUrl(this.prompt)) return;
    this.hasPrintedUrl = true;
    this.#schedule(() => this.#startWaiting(), PROMPT_MS);
  };

  cancel(): void {
    this.#abort.abort();
  }

  end(): void {
    this.#hasEnded = true;
    for (const timer of this.#timers) clearTimeout(timer);
  }

  #startWaiting(): void {
    if (this.isWaiting || this.signal.aborted) return;
    const { context, hasDashboard, onWait } = this.#options;
    this.isWaiting = true;
    const prompt = this.prompt || 'Look for a login page in your browser.';
    process.stderr.write(`kubectl is waiting for a login to ${context}.\n${prompt}\n`);
    if (!hasDashboard && !isatty(2)) this.#schedule(() => this.#giveUp(), UNATTENDED_MS);
    onWait();
  }

  #giveUp(): void {
    process.stderr.write('The login was not completed within two minutes.\n');
    this.cancel();
  }

  #schedule(action: () => void, ms: number): void {
    this.#timers.push(setTimeout(action, ms).unref());
  }
}

/** Errors and warnings have URLs too, but errors quote them. */
function hasLoginUrl(output: string): boolean {
  return (
    /(?<!")https?:\/\//.test(output) &&
    (!/warning|deprecat/i.test(output) || /\b(?:code|browser)\b/.test(output))
  );
}

export function pluginOutput(errors: string): string {
  return stripVTControlCharacters(errors)
    .replace(/[^\P{Cc}\n\t]/gu, '')
    .replace(KUBECTL_LINE, '');
}
