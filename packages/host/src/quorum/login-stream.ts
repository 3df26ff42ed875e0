import { Duplex } from 'node:stream';

type LoginCallback = (error?: Error | null) => void;
/**
 * Called on the first write to a `LoginStream`. It must send the written bytes (`first`) and perform the login, in the
 * order that the protocol requires. Later writes wait until it resolves.
 */
export type LoginAfter = (stream: LoginStream, first: Buffer) => Promise<void>;

/**
 * Wraps a connection during and after a login. Until `pass` is called, input is buffered for the login to read with
 * `peek` and `skip`.
 */
export class LoginStream extends Duplex {
  private readonly inner: Duplex;
  private loginAfter: LoginAfter | null;
  private buffered: Buffer = Buffer.alloc(0);
  private hasEnded = false;
  private isPassing = false;
  private wake: () => void = () => {};

  constructor(inner: Duplex, loginAfter: LoginAfter | null = null) {
    super({ allowHalfOpen: false });
    this.inner = inner;
    this.loginAfter = loginAfter;
    inner.on('data', (bytes: Buffer) => {
      if (this.isPassing) this.forward(bytes);
      else this.buffered = Buffer.concat([this.buffered, bytes]);
      this.wake();
    });
    inner.on('end', () => {
      this.hasEnded = true;
      if (this.isPassing) this.push(null);
      this.wake();
    });
    // Forward the error only if this stream has an error listener. There is no listener while the connection is still
    // being set up, but the setup code receives the error directly from the socket.
    inner.on('error', (error) => this.destroy(this.listenerCount('error') > 0 ? error : undefined));
    inner.on('close', () => {
      // After a clean end, do not destroy the stream, because buffered bytes may still be unread.
      if (!this.hasEnded) this.destroy();
      this.wake();
    });
  }

  /** Resolves with the next `count` bytes without consuming them; null on end of stream or timeout. */
  async peek(count: number, withinMs: number | null = null): Promise<Buffer | null> {
    let isLate = false;
    const timer =
      withinMs === null
        ? undefined
        : setTimeout(() => {
            isLate = true;
            this.wake();
          }, withinMs);
    while (this.buffered.length < count && !this.hasEnded && !this.destroyed && !isLate)
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
    clearTimeout(timer);
    return this.buffered.length < count ? null : this.buffered.subarray(0, count);
  }

  /** Consumes bytes returned by `peek`. */
  skip(count: number): void {
    this.buffered = this.buffered.subarray(count);
  }

  /** Writes at once, even before the login is over. */
  send(bytes: Uint8Array): void {
    this.inner.write(bytes);
  }

  /**
   * Ends the login and switches to pass-through. The reader receives the bytes in `before` first, then the input that
   * was buffered during the login.
   */
  pass(before: Uint8Array = Buffer.alloc(0)): this {
    this.isPassing = true;
    const retained = Buffer.concat([before, this.buffered]);
    if (retained.length > 0) this.forward(retained);
    if (this.hasEnded) this.push(null);
    return this;
  }

  override _read(): void {
    if (this.isPassing) this.inner.resume();
  }

  override _write(bytes: Buffer, _encoding: string, done: LoginCallback): void {
    if (this.loginAfter === null) {
      this.inner.write(bytes, done);
      return;
    }
    const login = this.loginAfter;
    this.loginAfter = null;
    // Later writes wait until `done` is called.
    login(this, bytes).then(() => done(), done);
  }

  override _final(done: LoginCallback): void {
    this.inner.end(() => done());
  }

  override _destroy(error: Error | null, done: LoginCallback): void {
    this.inner.destroy();
    done(error);
  }

  private forward(bytes: Buffer): void {
    if (!this.push(bytes)) this.inner.pause();
  }
}
