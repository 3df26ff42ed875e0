export { Relay as SlowNetwork } from './relay.ts';
