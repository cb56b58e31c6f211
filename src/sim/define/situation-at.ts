/** A situation that a single step shows. */
import type { LiveWorld, Situation } from '../protocol.ts';
import type { TraceEvent } from '../trace-event.ts';
import type { DetailOf, StepSpecs } from './messages.ts';
import { readerOf } from './reader.ts';

export function situationAt<Steps extends StepSpecs, Name extends keyof Steps & string>(
  steps: Steps,
  name: Name,
  named: Pick<Situation, 'id' | 'title'>,
  isOne: (detail: DetailOf<Steps[Name]>, event: TraceEvent, world: LiveWorld) => boolean = () => true,
): Situation<null> {
  const { detailOf } = readerOf({}, steps);
  return {
    ...named,
    on: [name],
    start: null,
    observe(_, world, event) {
      const detail = detailOf(name, event);
      return [null, detail !== undefined && isOne(detail, event, world) ? [event.id] : undefined];
    },
  };
}
