import { ByteReader, ByteWriter, JuteError, type Zxid } from '@vivarium/jute';
import { Carry } from '../links/carry.ts';
import {
  NOTIFICATION_BYTES_MAX,
  NOTIFICATION_VERSION,
  type Notification,
  readNotification,
  writeNotification,
} from './notification.ts';

/**
 * Protocol version at the start of an election port handshake. This value means that the handshake contains a single
 * address. Old servers sent their sid in this field. Source: Apache's QuorumCnxManager.
 */
const ONE_ADDRESS = -65536;
const LENGTH_BYTES = 4;
/** Value of sid, zxid and epoch in a vote for no candidate. Source: Apache's FastLeaderElection. */
const NOBODY = -(2 ** 63);
const PLAIN_VERSION = 1;
/**
 * Padding after an election message that contains no configuration. Without padding the message would be 40 bytes long,
 * and the receiver would take it for the format of servers before 3.4.6.
 */
const FILLER_BYTES = 4;

/**
 * Asks one member for its vote through its election port. We pose as a LOOKING server outside the configuration. A
 * member answers such a server at once with its current vote. It neither counts our vote nor changes its own.
 *
 * The first notification that we send (`question`) contains no configuration. Apache logs a line for each such
 * notification, so later ones repeat the configuration from the member's reply. That configuration is never newer than
 * the member's own, so sending it changes nothing.
 */
export class ProbeDialogue {
  /** Handshake to send first on a new connection to the election port. */
  readonly greeting: Uint8Array;
  private asked: Uint8Array;
  private config = '';
  private readonly carry = new Carry();

  /**
   * @param sid our server id. It must be higher than all configured ids; otherwise the member closes the connection and
   *   dials back.
   * @param address `host:port` of our end; only its format matters
   */
  constructor(sid: number, address: string) {
    const greeting = new ByteWriter(64);
    greeting.i64(ONE_ADDRESS);
    greeting.i64(sid);
    greeting.string(address);
    this.greeting = greeting.copy();
    this.asked = questionWith('');
  }

  /** The message that asks the member for its vote. It may be sent repeatedly. */
  get question(): Uint8Array {
    return this.asked;
  }

  /**
   * Buffers `bytes` and returns the notifications that have now fully arrived. Throws JuteError for a malformed
   * notification.
   */
  received(bytes: Uint8Array): Notification[] {
    this.carry.push(bytes);
    const heard: Notification[] = [];
    for (;;) {
      const held = this.carry.view();
      if (held.length < LENGTH_BYTES) return heard;
      const length = new ByteReader(held).i32();
      if (length <= 0 || length > NOTIFICATION_BYTES_MAX)
        throw new JuteError('length', `a message of ${length} bytes`, 0);
      if (held.length < LENGTH_BYTES + length) return heard;
      const notification = readNotification(held.subarray(LENGTH_BYTES, LENGTH_BYTES + length));
      heard.push(notification);
      this.learn(notification.config);
      this.carry.take(LENGTH_BYTES + length);
    }
  }

  private learn(config: string): void {
    if (config === '' || config === this.config) return;
    this.config = config;
    this.asked = questionWith(config);
  }
}

function questionWith(config: string): Uint8Array {
  const version = config === '' ? PLAIN_VERSION : NOTIFICATION_VERSION;
  const message = writeNotification({
    state: 'looking',
    leader: NOBODY,
    zxid: NOBODY as Zxid,
    round: NOBODY,
    peerEpoch: NOBODY,
    version,
    config,
  });
  const question = new ByteWriter(LENGTH_BYTES + message.length + FILLER_BYTES);
  const filler = version === PLAIN_VERSION ? FILLER_BYTES : 0;
  question.i32(message.length + filler);
  question.raw(message);
  if (filler > 0) question.i32(0);
  return question.copy();
}
