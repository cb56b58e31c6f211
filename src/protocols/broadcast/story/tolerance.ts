/** Why a member has a message although a copy was lost or late, or why it has not. */
import { say, type Words } from '#say';
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  type RunSoFar,
  statesIn,
  type Tolerance,
  type Trace,
} from '../../../core/sim/define.ts';
import { member } from '../algorithm/member.ts';
import { idOf, type Post, payloadAt } from '../algorithm/messages.ts';

interface Copy {
  readonly send: EventId;
  readonly post: Post;
  readonly to: string;
  /** The send event of the first copy of this post that reached the receiver. */
  readonly first: EventId | undefined;
  /** The receiver wrote or numbered the post, or got it from another copy first. */
  readonly isSpare: boolean;
}

export const tolerance: Tolerance = {
  despite: ['no-relay', 'deliver-at-once', 'own-message-first', 'deliver-every-copy'],
  ofFault(fault, run) {
    const { trace, world } = run;
    // A member that stays down is promised nothing.
    const gone =
      fault.kind === 'crash' && world.processes.find(({ id, status }) => id === fault.process && status === 'crashed');
    const hit = run.hit.filter((send) => !gone || trace.lanes[trace.to(send)] !== gone.id);
    if (fault.kind === 'duplicate' || fault.kind === 'degrade') return undefined;
    const copies = hit.flatMap((send) => copyOf(send, run) ?? []);
    if (hit.length === 0) return tellSentBefore(fault, trace);
    if (copies.length < hit.length) return undefined;
    const relayed = copies.find(
      ({ send, first }) =>
        trace.word(send) === 'Post' && first !== undefined && first !== send && trace.word(first) === 'Relay',
    );
    if (!copies.every(({ isSpare }) => isSpare)) return fault.kind !== 'delay' && harmful(tellMissed(copies, run));
    return relayed
      ? say`Every member relays what it receives, so ${relayed.to} still gets "${relayed.post.text}".`
      : say`Only spare copies are ${fault.kind === 'delay' ? 'late' : 'lost'}: the receiver gets each message another way.`;
  },
};

function tellMissed(copies: readonly Copy[], { scenario, trace, world }: FaultedRun): Words | false {
  const options = statesIn(member, world)[0]?.setup.options;
  const missed = copies.find(({ first }) => first === undefined);
  if (missed === undefined || trace.streams) return false;
  const isUnrelayed = options?.order === 'best-effort' || !options?.relay || scenario.flaws.includes('no-relay');
  return isUnrelayed && say`${missed.to} is sent only one copy of "${missed.post.text}", because nobody relays it.`;
}

function postAt(trace: Trace, send: EventId): Post | undefined {
  return payloadAt('Post', trace, send) ?? payloadAt('Relay', trace, send);
}

function copyOf(send: EventId, { scenario, trace }: RunSoFar): Copy | undefined {
  const post = postAt(trace, send);
  if (post === undefined) return undefined;
  const to = trace.lanes[trace.to(send)] ?? '';
  const first = eventsOfKind(trace, 'receive')
    .map((id) => trace.cause(id))
    .find((one) => {
      const other = trace.to(one) === trace.to(send) ? postAt(trace, one) : undefined;
      return other !== undefined && idOf(other) === idOf(post);
    });
  const origin = post.position === undefined ? post.sender : scenario.processes[0];
  return { send, post, to, first, isSpare: to === origin || (first !== undefined && first !== send) };
}

function tellSentBefore(fault: Fault, trace: Trace): Words | false {
  if (fault.kind !== 'crash') return false;
  const { process, at, until = Infinity } = fault;
  const arrives = eventsOfKind(trace, 'receive').some(
    (id) =>
      trace.word(id) === 'Post' && trace.lanes[trace.from(id)] === process && at < trace.at(id) && trace.at(id) < until,
  );
  return arrives && say`The copies that ${process} has already sent arrive although it is down.`;
}
