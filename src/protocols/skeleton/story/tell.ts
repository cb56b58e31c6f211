/** The sentences above the figure. Faults and broken claims have theirs already (docs/dev/moments.md). */
import { say } from '#say';
import { type AtArrival, narration, type Occasion, type Telling } from '../../toolkit.ts';
import type { messages, Ping, steps } from '../algorithm/messages.ts';
import { pongCounts } from '../algorithm/pinger.ts';

export const tell = narration<typeof messages, typeof steps>({
  arrivals: {
    Ping: ({ who, from, payload }) => ({
      text: say`${who} gets ping ${payload.round} from ${from} and answers it.`,
      title: `${who} answers`,
    }),
    Pong: ofPong,
  },
  events: { timer: ofTimeout },
});

/** The sentence reads the decision, and `rule` draws its comparison into the picture. */
function ofPong({ who, from, payload, decided }: AtArrival<Ping>): Telling {
  const now = say`gets pong ${payload.round}`;
  const pong = { title: `${who} gets a pong`, weight: 'key', rule: pongCounts } as const;
  if (decided(pongCounts)?.result)
    return { ...pong, text: say`${who} <now>${now}</now>, so its ping has reached ${from}.` };
  return {
    ...pong,
    text: say`${who} <now>${now}</now>, but no longer waits for it.`,
    title: `${who} ignores a pong`,
    why: 'It no longer waits for it.',
  };
}

/** Tell what does not happen too: that is the first consequence of most faults. */
function ofTimeout({ who, world }: Occasion): Telling | undefined {
  const { snapshotBefore, lastEvent } = world().processes.find(({ id }) => id === who) ?? {};
  if (snapshotBefore?.value !== 'waiting' || lastEvent === undefined || 'payload' in lastEvent) return undefined;
  // A changed rule may have ignored the pong, so the sentence is withheld once that rule has departed.
  return {
    text: say`${who} has no pong for its last ping, and begins a new round.`,
    assumes: [pongCounts],
    title: `${who} gets no pong`,
  };
}
