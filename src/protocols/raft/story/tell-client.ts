/** The sentences about what clients get. */
import { say, type Words } from '#say';
import { lackOfMajority } from '../../common/leader.ts';
import { tellRetry } from '../../common/retries.ts';
import type { AtEvent, EventId, Occasion, Telling } from '../../toolkit.ts';
import { compileOverFacts, inReach, joined } from '../../toolkit.ts';
import { lastReceived, lastSent, payloadAt, stepAt } from '../algorithm/messages.ts';
import { holdsLease, isLeaseValid, isReadConfirmed, keepsPromise } from '../algorithm/reads.ts';
import * as strings from '../strings.ts';
import { clusterOf, serverIn } from './cluster.ts';
import { missedWrite, readsAskMajority } from './outcome.ts';
import * as reasons from './reason-strings.ts';

/** A retry says more if the client is on the smaller side of a partition. */
export function ofRetry(at: Occasion): Telling | undefined {
  const { who, scenario, world } = at;
  const plain = tellRetry(at);
  const leaderless = plain && !plain.why && at.event.kind === 'send' && tellLeaderless(at);
  const retry = leaderless ? { ...plain, text: joined([plain.text, leaderless]), why: leaderless } : plain;
  if (retry === undefined || !at.isOriginal || !readsAskMajority(scenario)) return retry;
  const reached = inReach(world(), who, scenario.processes);
  const isFew = reached.length > 0 && 2 * reached.length <= scenario.processes.length;
  return isFew && reached.every((id) => lackOfMajority(clusterOf(world()), id))
    ? {
        ...retry,
        text: strings.isUnavailable(who, reached),
        title: strings.titleNoMajority,
        weight: 'key',
        focus: { chain: 0 },
      }
    : retry;
}

/** The server that the client had asked before this retry has answered, but named no leader. */
function tellLeaderless({ who, event, past }: Occasion): Words | undefined {
  const before = past.prefix(event.id);
  const request = lastSent('Request', before, ({ from }) => from === who);
  const reply = lastReceived('Reply', before, (one) => one.to === who && one.from === request?.to);
  const isLeaderless = request && reply && reply.send > request.send && !reply.payload.done && !reply.payload.leader;
  return isLeaderless ? reasons.askedLeaderless(request.to) : undefined;
}

export function ofAnswer(at: AtEvent<'respond'>): Telling | undefined {
  const { who, past, event } = at;
  const read = past.asked(event.operation).op === 'read' ? past.operations[event.operation] : undefined;
  if (read?.status !== 'ok') return undefined;
  const seen = `${read.key}=${read.result ?? '∅'}`;
  const missed = missedWrite(read, past.operations);
  const reply = past.cause(past.cause(event.id));
  const served = howServed(at, reply);
  const text = missed
    ? strings.readsStale(who, say`<fault>${seen}</fault>`, `${missed.key}=${missed.value}`)
    : strings.reads(who, seen);
  return {
    text: joined([text, served?.text]),
    assumes: [isReadConfirmed, keepsPromise],
    despite: [isLeaseValid],
    plain: text,
    title: missed ? strings.titleStale : strings.titleReads(who),
    weight: missed ? 'harm' : served ? 'key' : 'detail',
    focus: {
      chain: 1,
      effects: false,
      sends: served?.sends ?? [],
      also: [{ type: 'Request', from: who, to: past.lanes[past.lane(reply)], until: past.at(reply) }],
      fault: missed && { type: 'Reply', to: who },
    },
  };
}

/** For a read that skipped the log: what its server relied on, with the followers' answers that it counted. */
function howServed(at: Occasion, reply: EventId): { text: Words; sends?: readonly EventId[] } | undefined {
  const { past, world, scenario } = at;
  const serve = stepAt(past, reply - 1);
  if (serve?.name !== 'serve') return undefined;
  const server = serve.process;
  // Only a lease needs the server's state, which takes a replay for each read.
  const reads = String(scenario.options.reads);
  const answers = scenario.processes
    .filter((id) => id !== server)
    .flatMap(
      (peer) =>
        lastReceived('AppendEntriesReply', past.prefix(reply), ({ from, to }) => from === peer && to === server) ?? [],
    );
  const round = payloadAt('AppendEntriesReply', past, past.cause(reply))?.round;
  if (round !== undefined && !reads.endsWith('-follower')) {
    const sends = answers.filter(({ payload }) => (payload.round ?? 0) >= round).map(({ send }) => send);
    return { text: strings.answersConfirmed(server), sends };
  }
  if (reads !== 'lease') return { text: strings.answersAlone(server) };
  if (isLeaseStretched(at, serve.id)) return { text: strings.answersByStretchedLease(server) };
  const state = serverIn(world(), server);
  const { reading: wall = 0, monotonic = 0 } = world().processes[past.lane(reply)]?.clock ?? {};
  if (!holdsLease(state, { reading: { wall, monotonic } })) return { text: strings.answersAlone(server) };
  const sends = answers.filter(({ at }) => serve.at - at < state.self.options.leaderLease).map(({ send }) => send);
  return { text: strings.answersByLease(server), sends };
}

/** The rule in force let the server answer only because its time of day had jumped back. */
function isLeaseStretched({ scenario, decided }: Occasion, serve: EventId): boolean {
  const decision = scenario.faults.some(({ kind }) => kind === 'skew') ? decided(isLeaseValid, serve) : undefined;
  if (!decision?.result || !decision.departs) return false;
  const { expression, facts } = decision;
  return facts.wallElapsed < facts.elapsed && !compileOverFacts(expression)({ ...facts, wallElapsed: facts.elapsed });
}
