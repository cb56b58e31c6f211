import type { Claim, EventId, EventsOf, ProcessId, Step } from '../../src/protocols/toolkit.ts';
import {
  broken,
  cancelTimer,
  defineProtocol,
  kind,
  MS,
  message,
  readRuns,
  reducer,
  startTimer,
  vocabularyOf,
} from '../../src/protocols/toolkit.ts';

// Payloads and the details of steps are JSON, so they are types, not interfaces.
type News = { readonly text: string };

const messages = {
  News: message<News>({ caption: ({ text }) => text }),
  Ack: message<null>({ reply: true }),
};

// A step is something that a process records, for claims and sentences to read.
const steps = {
  deliver: (who: ProcessId, { text }: News) => `${who} delivers ${text}`,
};

const { send, step } = vocabularyOf(messages, steps);

type State = { readonly delivered: string | null };
type Event = EventsOf<typeof messages> | { readonly type: 'resend'; readonly to: ProcessId };

/** The timer's event carries `{ to }`. The last argument is a key, so each receiver has its own timer. */
function sendNews(to: ProcessId) {
  return [send(to, 'News', { text: 'hello' }), startTimer('resend', 100 * MS, { to }, to)];
}

const machine = reducer<State, Event>({
  id: 'node',
  create: () => ({ delivered: null }),
  start: (state, { id, processes: [sender, ...others] }) => [state, id === sender ? others.flatMap(sendNews) : []],
  on: {
    News(state, { from, payload }) {
      const ack = send(from, 'Ack', null);
      if (state.delivered !== null) return [state, [ack]];
      return [{ ...state, delivered: payload.text }, [step('deliver', payload), ack]];
    },
    Ack: (state, { from }) => [state, [cancelTimer('resend', from)]],
    resend: (state, { to }) => [state, sendNews(to)],
  },
});

/** Its memory is the event in which each process has delivered. */
const atMostOnce: Claim<Readonly<Record<ProcessId, EventId>>, Step<typeof steps, 'deliver'>> = {
  id: 'at-most-once',
  claim: 'No process delivers the news twice.',
  source: 'Cachin, Guerraoui and Rodrigues §2.4',
  on: ['deliver'],
  start: {},
  observe(memory, _world, { id, process }) {
    const earlier = memory[process];
    if (earlier === undefined) return [{ ...memory, [process]: id }, undefined];
    return [memory, broken([earlier, id], `${process} delivers the news again`)];
  },
};

export const protocol = defineProtocol({
  id: 'my-protocol',
  title: 'My protocol',
  summary: 'One process repeats its news until all others have confirmed it.',
  processes: { usual: 3, min: 2 },
  kinds: { process: kind({ machine, durable: ['delivered'], timers: ['resend'] }) },
  messages,
  steps,
  always: [atMostOnce],
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
