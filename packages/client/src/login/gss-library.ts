import { gssLibraries } from '@vivarium/platform';
import type { KerberosFault } from '../client-state.ts';
import { faultCodeOf, KerberosFailed } from './kerberos-fault.ts';

/** An opaque pointer of the C library. */
export type Handle = unknown;
type NativeFunction = (...args: unknown[]) => number;

/** The part of koffi that we use. Its own types would make the build depend on an optional package. */
interface Koffi {
  load(path: string): { func(declaration: string): NativeFunction };
  struct(name: string, members: Record<string, string>): unknown;
  decode(pointer: unknown, type: string, length?: number): unknown;
}

interface GssBuffer {
  length?: number | bigint;
  value?: unknown;
}

/** A variable, so that the bundler leaves the package out. */
const KOFFI: string = 'koffi';

// Constants of RFC 2744.
const CONTINUE_NEEDED = 1;
const ERROR_BITS = 0xffff_0000;
const INITIATE = 1;
const MAJOR_STATUS = 1;
const MINOR_STATUS = 2;
/** Mutual authentication, sequence numbers and integrity. Credentials are never delegated. */
const FLAGS = 2 | 8 | 32;

const DECLARATIONS = {
  importName: 'gss_import_name(_Out_ uint32_t *, gss_buffer *, void *, _Out_ void **)',
  releaseName: 'gss_release_name(_Out_ uint32_t *, _Inout_ void **)',
  acquire: 'gss_acquire_cred(_Out_ uint32_t *, void *, uint32_t, void *, int, _Out_ void **, void *, void *)',
  releaseCredential: 'gss_release_cred(_Out_ uint32_t *, _Inout_ void **)',
  init:
    'gss_init_sec_context(_Out_ uint32_t *, void *, _Inout_ void **, void *, void *, uint32_t, uint32_t, void *, ' +
    'gss_buffer *, void *, _Out_ gss_buffer *, void *, void *)',
  deleteContext: 'gss_delete_sec_context(_Out_ uint32_t *, _Inout_ void **, void *)',
  wrap: 'gss_wrap(_Out_ uint32_t *, void *, int, uint32_t, gss_buffer *, void *, _Out_ gss_buffer *)',
  unwrap: 'gss_unwrap(_Out_ uint32_t *, void *, gss_buffer *, _Out_ gss_buffer *, void *, void *)',
  releaseBuffer: 'gss_release_buffer(_Out_ uint32_t *, gss_buffer *)',
  status:
    'gss_display_status(_Out_ uint32_t *, uint32_t, int, void *, _Inout_ uint32_t *, _Out_ gss_buffer *)',
  openKrb5: 'krb5_init_context(_Out_ void **)',
  closeKrb5: 'krb5_free_context(void *)',
  hostRealm: 'krb5_get_host_realm(void *, const char *, _Out_ void **)',
  freeHostRealm: 'krb5_free_host_realm(void *, void *)',
} as const;
type Calls = Record<keyof typeof DECLARATIONS, NativeFunction>;

/** The handles of one login. Each is an array of one element, which the C library fills. */
export interface GssContext {
  readonly credential: [Handle];
  readonly target: [Handle];
  readonly context: [Handle];
}

/** The system's GSSAPI library. Its calls block while they wait for a KDC, and throw KerberosFailed. */
export class GssLibrary {
  private readonly koffi: Koffi;
  private readonly calls: Calls;
  private readonly hasKeytab: boolean;

  private constructor(koffi: Koffi, calls: Calls, hasKeytab: boolean) {
    this.koffi = koffi;
    this.calls = calls;
    this.hasKeytab = hasKeytab;
  }

  static async load(hasKeytab: boolean): Promise<GssLibrary> {
    const koffi: Koffi = await import(/* @vite-ignore */ KOFFI).then(
      (module) => module.default,
      (error: NodeJS.ErrnoException) => {
        throw new KerberosFailed({ code: 'no-module', about: error.code ?? error.message });
      },
    );
    koffi.struct('gss_buffer', { length: 'size_t', value: 'void *' });
    let about = '';
    for (const path of gssLibraries()) {
      try {
        const library = koffi.load(path);
        const calls = Object.entries(DECLARATIONS).map(([name, text]) => [
          name,
          library.func(`uint32_t ${text}`),
        ]);
        return new GssLibrary(koffi, Object.fromEntries(calls), hasKeytab);
      } catch (error) {
        about ||= (error as Error).message;
      }
    }
    throw new KerberosFailed({ code: 'no-library', about });
  }

  /** Returns the realm that krb5.conf maps a host to. Returns "" if there is none; the client's KDC then decides. */
  realmOf(host: string): string {
    const { calls, koffi } = this;
    const krb5: [Handle] = [null];
    const realms: [Handle] = [null];
    if (calls.openKrb5(krb5) !== 0) return '';
    const isFound = calls.hostRealm(krb5[0], host, realms) === 0;
    const realm = isFound ? (koffi.decode(realms[0], 'const char *') as string | null) : null;
    if (isFound) calls.freeHostRealm(krb5[0], realms[0]);
    calls.closeKrb5(krb5[0]);
    return realm ?? '';
  }

  /** Acquires the client's credentials. With a keytab, this fetches a ticket if the last is past half of its life. */
  open(principal: string | null, service: string): GssContext {
    const handles: GssContext = { credential: [null], target: [null], context: [null] };
    const name: [Handle] = [null];
    try {
      if (principal !== null) this.call('importName', textBuffer(principal), null, name);
      this.call('importName', textBuffer(service), null, handles.target);
      this.call('acquire', name[0], 0, null, INITIATE, handles.credential, null, null);
      return handles;
    } catch (error) {
      this.close(handles);
      throw error;
    } finally {
      this.calls.releaseName([0], name);
    }
  }

  /** Returns the next token for the server, and whether the server has proved its identity. */
  step(
    { credential, context, target }: GssContext,
    input: Uint8Array | null,
  ): { token: Uint8Array; isDone: boolean } {
    const output: GssBuffer = {};
    const given = input === null ? null : bufferOf(input);
    const major = this.call(
      'init',
      credential[0],
      context,
      target[0],
      null,
      FLAGS,
      0,
      null,
      given,
      null,
      output,
      null,
      null,
    );
    return { token: this.take(output), isDone: (major & CONTINUE_NEEDED) === 0 };
  }

  wrap({ context }: GssContext, message: Uint8Array): Uint8Array {
    const output: GssBuffer = {};
    this.call('wrap', context[0], 0, 0, bufferOf(message), null, output);
    return this.take(output);
  }

  unwrap({ context }: GssContext, token: Uint8Array): Uint8Array {
    const output: GssBuffer = {};
    this.call('unwrap', context[0], bufferOf(token), output, null, null);
    return this.take(output);
  }

  close({ credential, context, target }: GssContext): void {
    if (context[0] !== null) this.calls.deleteContext([0], context, null);
    if (credential[0] !== null) this.calls.releaseCredential([0], credential);
    if (target[0] !== null) this.calls.releaseName([0], target);
  }

  private call(name: keyof Calls, ...args: unknown[]): number {
    const minor: [number] = [0];
    const major = this.calls[name](minor, ...args);
    if ((major & ERROR_BITS) !== 0) throw new KerberosFailed(this.faultOf(major, minor[0]));
    return major;
  }

  private faultOf(major: number, minor: number): KerberosFault {
    const about = (minor === 0 ? '' : this.textOf(minor, MINOR_STATUS)) || this.textOf(major, MAJOR_STATUS);
    return { code: faultCodeOf(major, minor, this.hasKeytab), about };
  }

  private textOf(status: number, type: number): string {
    const output: GssBuffer = {};
    this.calls.status([0], status, type, null, [0], output);
    return new TextDecoder().decode(this.take(output)).replaceAll('\0', '');
  }

  /** Copies a buffer of the library, and frees it. */
  private take(buffer: GssBuffer): Uint8Array {
    const length = Number(buffer.length ?? 0);
    const bytes = Uint8Array.from(
      length === 0 ? [] : (this.koffi.decode(buffer.value, 'uint8_t', length) as Uint8Array),
    );
    this.calls.releaseBuffer([0], buffer);
    return bytes;
  }
}

const bufferOf = (bytes: Uint8Array): GssBuffer => ({ length: bytes.length, value: Buffer.from(bytes) });
const textBuffer = (text: string): GssBuffer => bufferOf(Buffer.from(text));
