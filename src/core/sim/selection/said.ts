/** What a selection sees of an event while the run goes on. */

import type { Json } from '../../model/scenario.ts';
import type { TraceEvent } from '../../model/trace/trace-event.ts';
import type { LiveWorld } from '../protocol/claims.ts';
import { WIPED } from './read-selection.ts';
import type { Place } from './selection.ts';

export interface Said extends Partial<Record<'name' | Place, string | undefined>> {
  readonly data?: Json;
}

export function saidBy(event: TraceEvent, world: Pick<LiveWorld, 'asked' | 'answered'>): Said {
  const on = event.process;
  switch (event.kind) {
    case 'step':
      return { on, name: event.name, data: event.detail };
    case 'send':
      return { on, name: event.type, from: on, to: event.to, data: event.payload };
    case 'receive':
      return { on, name: event.type, from: event.from, to: on, data: event.payload };
    case 'lost': {
      const [from, to] = event.message.split(/[-.]/);
      return { on: on ?? '', name: event.reason, from, to };
    }
    case 'restart':
      return { on, name: event.wiped && WIPED };
    case 'timer':
      return { on, name: event.timer };
    case 'invoke':
    case 'respond': {
      const { op, key, value = null, args } = world.asked(event.operation);
      const answer = event.kind === 'respond' ? world.answered(event.operation) : undefined;
      // A client that gives up has no answer: its read did not return `none`.
      if (answer?.status === 'unknown') return {};
      return {
        on,
        name: op,
        data: { key, value, ...args, ...(answer && { result: answer.result, status: answer.status }) },
      };
    }
    default:
      return { on };
  }
}
