/** The facts that a server's rules can read. */
import { rulesOver } from '../../../core/sim/define.ts';
import { reached, type ServerState } from './state.ts';

export const POSITION = 'the server’s position in the chain; the head has 1';
export const SERVERS = 'the number of servers in the chain';

export function positionIn({ configuration, self }: ServerState): number {
  return configuration.members.findIndex(({ id }) => id === self.id) + 1;
}

export const rule = rulesOver(({ self }: ServerState) => self.rules, {
  position: ['number', POSITION, positionIn],
  servers: ['number', SERVERS, ({ configuration }) => configuration.members.length],
  request: ['number', 'the number that the client gave this request'],
  lastRequest: ['number', 'the number of the client’s last write that this server has; 0 if none'],
  epoch: ['number', 'the epoch in the message'],
  myEpoch: ['number', 'the epoch of the chain that this server knows', ({ configuration }) => configuration.epoch],
  syncedEpoch: ['number', 'the last epoch in which this server caught up', ({ synced }) => synced],
  seq: ['number', 'the update’s sequence number'],
  myLastSeq: ['number', 'the sequence number that this server has reached', reached],
  waited: ['time', 'how long this server has waited for an ack'],
  timeout: ['time', 'the resend timeout', ({ self }) => self.options.resend],
  now: ['time', 'the time on this server’s clock'],
  leaseUntil: ['time', 'the end of this server’s lease', ({ leaseUntil }) => leaseUntil],
  newest: ['number', 'this server’s newest version of the object; 0 if none'],
  clean: ['number', 'this server’s newest clean version of the object; 0 if none'],
  version: ['number', 'the version that this server has picked'],
  tailVersion: ['number', 'the version that the tail names'],
});
