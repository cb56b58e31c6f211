import { say } from '#say';
import type { AtEvent, EventId, FoundMessage, Occasion, Telling, World } from '../../toolkit.ts';
import { operationText } from '../../toolkit.ts';
import { chainOf, headOf, predecessorOf } from '../algorithm/configuration.ts';
import { lastReceived, pairText, type Reply, stepAt, updatesText } from '../algorithm/messages.ts';
import { answerVersion, hasLease, isClean, readVersion } from '../algorithm/reads.ts';
import { serverIn, serverOf } from '../algorithm/server.ts';
import type { ServerState } from '../algorithm/state.ts';
import { isCurrentEpoch, waitsForCommit } from '../algorithm/updates.ts';
import { decidedChain, lostWrites, skippedBy } from './onlooker.ts';

export function ofAnswer(at: AtEvent<'respond'>): Telling | undefined {
  const { event, past, isOriginal } = at;
  if (isOriginal) return undefined;
  const reply = past.cause(past.cause(event.id));
  return past.asked(event.operation).op === 'read' ? ofStaleRead(at, reply) : ofFalseAck(at, reply);
}

/** The answer rests on an ack for an update that the new head should have refused. */
function ofFalseAck({ who, event, past, world, decided }: AtEvent<'respond'>, reply: EventId): Telling | undefined {
  const ack = past.cause(reply);
  const accepted = past.word(ack) === 'Ack' ? decided(isCurrentEpoch, past.cause(ack)) : undefined;
  if (!accepted?.departs || accepted.process !== headOf(decidedChain(world()))) return undefined;
  const write = past.operations[event.operation];
  if (!write || !lostWrites(serverIn(world(), accepted.process), past).includes(write)) return undefined;
  const fault = say`${who} is told “done”`;
  return {
    text: say`${accepted.process}, the new head, acks ${operationText(write)} from the old head instead of refusing it. <fault>${fault}</fault>, but the new head does not have the write.`,
    title: 'A write is lost',
    rule: isCurrentEpoch,
    despite: [isCurrentEpoch],
    weight: 'harm',
    focus: { chain: 4, effects: false, fault: { type: 'Reply', to: who } },
  };
}

/** Before the read began, some client had got an answer that showed a newer version. */
function ofStaleRead(
  { who, event, past, world, decided, departed }: AtEvent<'respond'>,
  reply: EventId,
): Telling | undefined {
  const step = stepAt(past, reply - 1);
  const read = past.operations[event.operation];
  if (step?.name !== 'read' || read === undefined) return undefined;
  const server = step.process;
  const { key, version } = step.detail;
  const newer = world()
    .processes.flatMap(({ snapshot }) => {
      const versions = serverOf(snapshot)?.objects.versions.get(key);
      // Where two histories have parted, a higher number need not be newer.
      const isSameHistory = version === 0 || versions?.slice(version - 1)[0]?.value === read.result;
      return versions && isSameHistory ? versions.slice(version) : [];
    })
    .filter(({ value }) => value !== read.result);
  const shownBy = ({ send, to, payload }: FoundMessage<Reply>) => {
    if (!payload.done) return undefined;
    const served = stepAt(past, send - 1);
    return served?.name === 'read'
      ? newer.find(
          (one) => served.detail.key === key && served.detail.version === one.version && one.value === payload.result,
        )
      : newer.find(({ client, request }) => client === to && request === payload.request);
  };
  const earlier = lastReceived('Reply', past.prefix(past.countAt(read.invoke)), (one) => shownBy(one) !== undefined);
  const shown = earlier && shownBy(earlier);
  if (!shown) return undefined;
  const isRead = stepAt(past, earlier.send - 1)?.name === 'read';
  const fault = say`${who} reads the older ${key}=${read.result ?? 'nothing'}`;
  const seen = `${earlier.to} ${isRead ? 'has read' : 'got “done” for'} ${pairText(shown)}`;
  const focus = { chain: 1, effects: false, sends: [earlier.send], fault: { type: 'Reply', from: server, to: who } };
  const stale = {
    title: 'A stale read',
    assumes: [readVersion, answerVersion],
    plain: say`${seen}. Then ${fault} at ${server}.`,
    despite: [hasLease, isClean],
    weight: 'harm',
    focus,
  } as const;
  if (decided(hasLease, reply)?.departs && !chainOf(decidedChain(world())).includes(server))
    return {
      ...stale,
      rule: hasLease,
      text: say`${server} is out of the chain, but still answers reads. So <fault>${fault}</fault> after ${seen}.`,
    };
  const early = isRead ? decided(isClean, earlier.send) : decided(waitsForCommit, earlier.send);
  const cause = early?.departs ? say`: ${earlier.from} did not ${isRead ? 'ask' : 'wait for'} the tail` : '';
  // The picture shows the rule's last departure, which may be that of a later read.
  const rule = early?.departs && departed(isClean)?.event === early.event ? isClean : undefined;
  return { ...stale, rule, text: say`${seen}${cause}. Then <fault>${fault}</fault> at ${server}.` };
}

export function ofLossAtHead({ who, past, decided }: Occasion, head: ServerState): Telling | undefined {
  const [write] = lostWrites(head, past);
  const reply = write && lastReceived('Reply', past, ({ to, at }) => to === write.client && at === write.return);
  if (!reply || !decided(waitsForCommit, reply.send)?.departs) return undefined;
  const fault = say`${reply.from} said “done” to ${operationText(write)}`;
  const also = [{ type: 'Configure', to: who }];
  return {
    text: say`<fault>${fault}</fault> without waiting for the tail. Now <now>${who} is the new head</now>, and it never got that write: the write is lost.`,
    title: 'A write is lost',
    weight: 'harm',
    focus: { chain: 0, effects: false, sends: [reply.send], also, fault: { type: 'Reply', from: reply.from } },
  };
}

export function ofSkip(state: ServerState, update: string, world: World): Telling | undefined {
  const skipped = skippedBy(state, world);
  if (skipped.length === 0) return undefined;
  const { id } = state.self;
  const now = say`${id} stores ${update}`;
  const fault = say`never got ${updatesText(skipped)}`;
  return {
    text: say`When the chain changed, ${predecessorOf(state.configuration, id)} did not send its dirty writes again. So <now>${now}</now>, but <fault>${fault}</fault>, which came before.`,
    title: 'Writes are skipped',
    weight: 'harm',
    focus: { chain: 1, effects: false },
  };
}
