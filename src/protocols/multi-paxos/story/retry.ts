/** A client's retry, with what is wrong with the process that it had asked. */
import { joined } from '../../../core/base/words.ts';
import { type Occasion, type Telling, tellObstacles } from '../../../core/sim/define.ts';
import { tellRetry } from '../../common/retries.ts';

export function ofRetry(at: Occasion): Telling | undefined {
  const { who, event, past, world } = at;
  const retry = tellRetry(at);
  if (retry === undefined || event.kind !== 'send') return retry;
  let send = event.id - 1;
  while (send >= 0 && (past.kind(send) !== 'send' || past.lane(send) !== past.lane(event.id))) send -= 1;
  const asked = send < 0 ? [] : [past.lanes[past.to(send)] ?? ''];
  return { ...retry, text: joined([retry.text, tellObstacles(world(), who, asked)]) };
}
