/** The port's queue, and whether anybody still waits for what is in it. */
import { type ProcessId, stateIn, statesIn, type World } from '../../sim/define.ts';
import type { Request } from './messages.ts';
import { port } from './port.ts';
import { sender } from './sender.ts';

export interface Waiting extends Request {
  readonly from: ProcessId;
  /** Its sender waits for the reply to this very try. */
  readonly wanted: boolean;
}

export function queueOf(world: World): readonly Waiting[] {
  const queue = statesIn(port, world).flatMap((state) => state.queue);
  return queue.map((one) => {
    const open = stateIn(sender, world, one.from)?.open.find(({ request }) => request === one.request);
    return { ...one, wanted: open?.attempt === one.attempt && !open.resting };
  });
}
