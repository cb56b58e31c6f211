/**
 * What a liar does to the messages that it would honestly have sent. It cannot sign for anybody else, so it invents no
 * request, certificate or checkpoint. It can change numbers, hide certificates, invent results and stay silent.
 */
import { draw, type HonestMessage, type Json, type ProcessId, type Scenario } from '../../toolkit.ts';
import { messageOf } from './messages.ts';

export const behaviours = ['silent', 'equivocate', 'lie-to-some', 'lie-to-all', 'random'];

/** The result that liars report. */
export const FAKE = '(fake)';

export function lie(behaviour: string, message: HonestMessage): Json | undefined {
  const { seed, from, to, number, processes, payload } = message;
  // The receiver's place among the other replicas. Clients count as the first.
  const place = Math.max(0, processes.filter((id) => id !== from).indexOf(to));
  const choices = [payload, falsified(message), undefined];
  switch (behaviour) {
    case 'silent':
      return undefined;
    case 'equivocate':
      return choices[place % 3];
    case 'lie-to-some':
      return choices[place % 2];
    case 'lie-to-all':
      return choices[1];
    default:
      return choices[Math.floor(3 * draw(seed, `${from}-${to}.${number}/lie`))];
  }
}

function falsified(honest: HonestMessage): Json {
  const message = messageOf(honest);
  switch (message?.type) {
    case 'PrePrepare':
    case 'Prepare':
    case 'Commit': {
      // Numbers 1 and 2 change places, as do 3 and 4, and so on.
      const { seq } = message.payload;
      return { ...message.payload, seq: seq % 2 === 1 ? seq + 1 : seq - 1 };
    }
    case 'ViewChange':
      return { ...message.payload, prepared: [] };
    case 'NewView':
      return { ...message.payload, proposals: [] };
    case 'Reply':
      return { ...message.payload, result: FAKE };
    default:
      return honest.payload;
  }
}

/** A replica that has lied once is never loyal again. */
export function liarsAt({ faults }: Scenario, at: number): readonly ProcessId[] {
  return faults.flatMap((one) => (one.kind === 'corrupt' && one.at <= at ? one.process : []));
}
