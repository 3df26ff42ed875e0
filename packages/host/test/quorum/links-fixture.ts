import { type MemberInput, Outbox } from '@vivarium/engine';
import { freePort } from '../../../../e2e/harness/free-port.ts';
import { MemberSockets } from '../../src/quorum/member-links.ts';
import type { SocketSteps } from '../../src/quorum/member-socket.ts';
import { lineLogger } from '../../src/server/logger.ts';

export type LinkInput = Extract<MemberInput, { type: `link${string}` }>;

/** Test fixture for one member's connections to other members. Records the events and log lines that they produce. */
export class LinksFixture {
  readonly inputs: LinkInput[] = [];
  readonly log: string[] = [];
  readonly port: number;
  readonly links: MemberSockets;
  private readonly outbox = new Outbox();

  private constructor(port: number, sockets: SocketSteps | null) {
    this.port = port;
    const address = { host: '127.0.0.1', port };
    this.links = new MemberSockets({
      election: address,
      quorum: address,
      sockets,
      step: (input) => this.inputs.push(input as LinkInput),
      logger: lineLogger((line) => this.log.push(line)),
    });
  }

  /** Opens the election port. */
  static async open(sockets: SocketSteps | null): Promise<LinksFixture> {
    const fixture = new LinksFixture(await freePort(), sockets);
    await fixture.links.listen();
    return fixture;
  }

  dial(link: number, to: LinksFixture, host = '127.0.0.1'): void {
    const order = { type: 'dial', link, to: 'election', host, port: to.port, timeoutMs: 30_000 } as const;
    this.outbox.linkOrders.push(order);
    this.links.settle(this.outbox);
  }

  send(link: number, text: string): void {
    this.sendBytes(link, Buffer.from(text));
  }

  sendBytes(link: number, bytes: Uint8Array): void {
    this.outbox.sendTo(link).raw(bytes);
    this.links.settle(this.outbox);
  }

  hangUp(link: number): void {
    this.outbox.linkOrders.push({ type: 'close', link, reason: { code: 'notLeading' } });
    this.links.settle(this.outbox);
  }

  received(link: number): string {
    const chunks = this.inputs.flatMap((input) =>
      input.type === 'linkBytes' && input.link === link ? [input.bytes] : [],
    );
    return Buffer.concat(chunks).toString();
  }

  types(): string[] {
    return this.inputs.map(({ type }) => type);
  }
}
