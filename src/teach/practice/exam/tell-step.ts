/** A step in the words of its solution. */

import { asSentence, joined } from '../../../core/base/words.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { isProtocolStep } from '../../../core/sim/define/reader.ts';
import type { Play } from './play.ts';

/** What happens in the step with this number. */
export function toldIn(play: Play, number: number): string {
  const { protocol, model } = play.setup;
  const { trace } = play.run;
  const tell =
    model.tell ?? ((event) => (isProtocolStep(event) && event.name !== 'role' ? protocol.sentence(event) : undefined));
  const sentences = eventsOf(play, number).flatMap((event) => tell(trace.seen(event), trace) ?? []);
  const step = play.taken[number - 1];
  if (step && sentences.length === 0) return model.tellIdle?.(step) ?? step.says;
  return joined([...new Set(sentences)].map((one) => asSentence(one)));
}

function eventsOf(play: Play, number: number): readonly EventId[] {
  const { trace } = play.run;
  const first = trace.countAt(play.timeAfter(number - 1));
  return Array.from({ length: trace.countAt(play.timeAfter(number)) - first }, (_, place) => first + place);
}
