/** The sentences of the control plane, and of a server that takes its place in a new chain. */
import { say, type Words } from '#say';
import { hasDrifted } from '../../common/odd-timeout.ts';
import { raftOf } from '../../raft/algorithm/embedded.ts';
import type { AtStep, FocusSpec, FoundStep, Occasion, ProcessId, Telling, Trace, World } from '../../toolkit.ts';
import { count, inReach, joined, listOf, roundedLength, stateIn, statesIn, whySilent } from '../../toolkit.ts';
import { chainOf, isController, predecessorOf } from '../algorithm/configuration.ts';
import { isLongEnough, isTimedOut, joinPosition, keptForLength, storesFirst } from '../algorithm/control.ts';
import { type ControlState, controlPlane, leads } from '../algorithm/control-plane.ts';
import { type Announced, lastStep, payloadAt, stepsIn, type Update, updatesText } from '../algorithm/messages.ts';
import { serverIn } from '../algorithm/server.ts';
import { placeOf } from '../algorithm/state.ts';
import { commits } from '../algorithm/updates.ts';
import { controllersIn, tellGap, tellNoLease } from './obstacles.ts';
import { decidedChain, proposedChain, rivalOf } from './onlooker.ts';
import { ofLossAtHead } from './tell-harm.ts';

export const NO_MESSAGES = { chain: 0, effects: false };

/** A controller stands for election while the chain is broken, and reaches no other. */
export function ofLoneCandidate({ who, world }: Occasion): Telling | undefined {
  const all = controllersIn(world());
  const gap = inReach(world(), who, all).length === 1 && tellGap(world(), chainOf(decidedChain(world())));
  if (!gap) return undefined;
  const text = say`${gap} ${who} asks for votes, but reaches <fault>only 1 of ${all.length} controllers</fault>: itself. Without a majority it cannot repair the chain.`;
  return { text, title: 'No majority', weight: 'key' };
}

/** A leader proposes a chain, and reaches too few other controllers. */
export function ofLoneLeader({ who, world }: Occasion): Telling | undefined {
  const all = controllersIn(world());
  const reached = inReach(world(), who, all).length;
  const state = stateIn(controlPlane, world(), who);
  if (!state || 2 * reached > all.length || !leads(state) || !proposedChain(state)) return undefined;
  const fault = say`only ${reached} of ${all.length} controllers`;
  const text = say`${who} still acts as leader and proposes a new chain, but its side has <fault>${fault}</fault>. Without a majority it may not announce that chain.`;
  return { text, title: 'No majority', weight: 'key', focus: NO_MESSAGES };
}

/** Told at the first check that keeps these servers. */
export function ofKeptServers({ who, world, decided }: Occasion): Telling | undefined {
  const decision = isController(who) ? decided(isLongEnough) : undefined;
  const state = decision?.result === false && stateIn(controlPlane, world(), who);
  if (!decision || !state) return undefined;
  const kept = keptForLength(state, state.lookedAt);
  if (kept.length <= keptForLength(state, state.lookedAt - state.options.heartbeat).length) return undefined;
  const fault = say`keeps ${kept.length === 1 ? 'it' : 'them'} in the chain`;
  return {
    text: say`${who} suspects that ${listOf(kept)} ${kept.length === 1 ? 'has' : 'have'} failed, but <fault>${fault}</fault>. A chain of ${count(decision.facts.remaining, 'server')} would be too short.`,
    title: 'The chain stays',
    weight: 'key',
    focus: NO_MESSAGES,
    rule: isLongEnough,
    despite: [isLongEnough],
  };
}

export function ofCopy({ who, world }: Occasion): Telling {
  const configuration = decidedChain(world());
  const isLast = statesIn(controlPlane, world()).every(
    (state) => joinPosition({ ...state, configuration }) > configuration.members.length,
  );
  const asks = say`It asks to join the chain${isLast ? say` as the new tail` : ''}.`;
  const told = { weight: 'key', focus: { chain: 2, effects: false } } as const;
  const lost = discardedBy(who, world());
  if (lost.length === 0)
    return { ...told, text: say`${who} has copied the data of the tail. ${asks}`, title: `${who} catches up` };
  const text = say`${who} copies the data of the tail, and <fault>discards</fault> ${updatesText(lost)}, which the tail does not have. ${asks}`;
  const why = 'It copies the data of the tail, and the tail has less.';
  return { ...told, text, why, title: `${who} discards ${lost.length === 1 ? 'a write' : 'writes'}` };
}

/** The writes that the server had before its last step, and has no more. A repeated write is the same write. */
function discardedBy(who: ProcessId, world: World): readonly Update[] {
  const processes = world.processes.map((one) => ({ ...one, snapshot: one.snapshotBefore ?? one.snapshot }));
  const historyIn = (one: World) => serverIn(one, who)?.history.slice(0) ?? [];
  const identity = ({ client, request, key, value }: Update) => JSON.stringify([client, request, key, value]);
  const kept = new Set(historyIn(world).map(identity));
  return historyIn({ ...world, processes }).filter((update) => !kept.has(identity(update)));
}

export function ofConfiguration(at: AtStep<Announced>): Telling | undefined {
  const { who, event, world, past } = at;
  const { epoch, chain } = at.detail;
  const controller = isController(who) ? stateIn(controlPlane, world(), who) : undefined;
  // A member of a group that only learns what was decided is no news.
  if (controller === undefined || !leads(controller) || controller.configuration.epoch !== epoch) return undefined;
  const isSame = ({ id, detail }: FoundStep<Announced>) =>
    id < event.id && detail.epoch === epoch && detail.chain.join() === chain.join();
  if (controller.member !== null && stepsIn('configure', past).some(isSame)) return undefined;
  const rival = rivalOf(controller.configuration, past);
  if (rival !== undefined) return ofSecondChain(at, rival);
  const outdated = ofOldChain(at, at.detail);
  if (outdated !== undefined) return outdated;
  if (epoch === 1) {
    const text = say`The servers form a chain. Writes enter at ${chain[0]}, the head, and travel to ${chain.at(-1)}, the tail.`;
    return { text, title: 'The chain', focus: NO_MESSAGES };
  }
  const added = controller.configuration.members.find(({ since }) => since === epoch);
  if (added === undefined) return ofRemoval(at, controller);
  const now = say`The chain of epoch ${epoch} is ${chain.join(' → ')}`;
  const next = chain[chain.indexOf(added.id) + 1];
  const text = say`${added.id} has copied the data, so ${who} adds it ${next ? say`before ${next}` : say`as the new tail`}. <now>${now}</now>.`;
  return {
    text,
    rule: joinPosition,
    despite: [joinPosition, isLongEnough],
    title: `${added.id} joins`,
    weight: 'key',
    focus: announcing(at),
  };
}

/** The process takes up a chain that a later one has replaced. */
function ofOldChain({ who, world }: Occasion, { epoch, chain }: Announced): Telling | undefined {
  const latest = decidedChain(world());
  if (latest.epoch <= epoch) return undefined;
  const text = say`${who} believes that the chain is ${chain.join(' → ')}, in epoch ${epoch}. But epoch ${latest.epoch} has replaced it with ${chainOf(latest).join(' → ')}.`;
  return { text, title: 'An outdated chain', focus: NO_MESSAGES };
}

function announcing({ who, event, detail }: AtStep<Announced>) {
  return { ...NO_MESSAGES, also: [{ type: 'Configure', from: who, to: detail.chain, since: event.at }] };
}

function ofSecondChain(at: AtStep<Announced>, rival: FoundStep<Announced>): Telling {
  const { who, detail } = at;
  const fault = say`epoch ${detail.epoch} has two chains`;
  const [first, second] = [rival.detail.chain, detail.chain].map((one) => one.join(' → ') + (one[1] ? '' : ' alone'));
  const harm = { title: 'Two chains in one epoch', weight: 'harm' } as const;
  if (rival.process === who) {
    const text = say`${who} forgot its epochs in a crash, and uses a number again. So <fault>${fault}</fault>: the first was ${first}, the second is ${second}.`;
    const also = [rival, { at: at.event.at, detail }].map((one) => ({
      type: 'Configure',
      to: one.detail.chain.at(-1),
      since: one.at,
      until: one.at,
    }));
    return { ...harm, text, focus: { ...NO_MESSAGES, also } };
  }
  const text = say`Without waiting for a majority, ${rival.process} has announced ${first}, and ${who} announces ${second}. So <fault>${fault}</fault>.`;
  const earlier = { type: 'Configure', from: rival.process, to: rival.detail.chain[0], until: rival.at };
  return { ...harm, text, focus: { ...NO_MESSAGES, also: [earlier, ...announcing(at).also] } };
}

function ofRemoval(at: AtStep<Announced>, { member, options }: ControlState): Telling {
  const { who, event, detail, scenario, past, world, decided } = at;
  const row = detail.chain.join(' → ');
  const out = chainBefore(detail, past).filter((id) => !detail.chain.includes(id));
  const news = { title: `New chain, epoch ${detail.epoch}`, weight: 'key', focus: announcing(at) } as const;
  const isAgreed = member !== null && !decided(storesFirst)?.departs;
  const entry = isAgreed && lastStep('apply', past, (step) => step.process === who && step.detail.value !== null);
  const isInherited = entry && entry.detail.term < raftOf(member).term;
  // A controller that is made to suspect a server ignores its heartbeats.
  const isSuspected = scenario.faults.some(
    (one) => one.kind === 'trigger' && one.at <= event.at && out.some((id) => one.timer === `suspect${id}`),
  );
  if (out.length === 0 || isSuspected || isInherited) {
    const why = isSuspected
      ? say`${who} suspects ${listOf(out)}.`
      : say`${who} leads now, and completes the proposal in its log to take ${listOf(out)} out.`;
    return {
      ...news,
      text: joined([out.length > 0 && why, say`<now>The chain of epoch ${detail.epoch} is ${row}</now>.`]),
    };
  }
  const fault = say`no heartbeat from ${listOf(out)}`;
  const missing = { type: 'Heartbeat', from: out, since: event.at, words: 'no heartbeat' };
  const plain = say`${who} takes ${listOf(out)} out. The chain of epoch ${detail.epoch} is ${row}.`;
  const silent = {
    ...news,
    ...whySilent(at, out),
    assumes: [isTimedOut],
    plain,
    focus: { ...news.focus, missing },
  };
  const oldTail = world().processes.find(({ id, status }) => {
    const state = out.includes(id) && status === 'up' && serverIn(world(), id);
    return state && placeOf(state) === 'tail' && tellNoLease(state, world()) !== '';
  });
  const change =
    member !== null && !isAgreed ? say`${who} does not wait for a majority and announces` : say`the chain is now`;
  if (oldTail)
    return {
      ...silent,
      text: say`With <fault>${fault}</fault>, ${change} <now>${row}</now>. The lease of ${oldTail.id} is over, so it answers no reads.`,
    };
  const silence = `${roundedLength(options.detectAfter)}${hasDrifted(who, world()) ? ' by its clock' : ''}`;
  const text = isAgreed
    ? say`${who} hears <fault>${fault}</fault>. A majority of the controllers has stored the new chain, so it announces <now>${row}</now>.`
    : say`${who} has had <fault>${fault}</fault> for at least ${silence}. Only now does it announce a new chain: <now>${row}</now>, in epoch ${detail.epoch}.`;
  return { ...silent, text, focus: { ...silent.focus, chain: isAgreed ? 1 : 0 } };
}

/** A server has all that its predecessor had, so its place in the new chain counts. */
export function ofSync(at: AtStep<{ readonly epoch: number; readonly last: number }>): Telling | undefined {
  const { who, event, past, world } = at;
  const { epoch, last } = at.detail;
  const state = epoch > 1 || last > 0 ? serverIn(world(), who) : undefined;
  if (state?.configuration.epoch !== epoch) return undefined;
  const chain = chainOf(state.configuration);
  const outdated = ofOldChain(at, { epoch, chain });
  if (outdated !== undefined) return outdated;
  const old = chainBefore({ epoch, chain }, past);
  const out = old.filter((one) => !chain.includes(one));
  const before = predecessorOf(state.configuration, who);
  const news = { type: 'Configure', to: who };
  const change = (
    title: string,
    now: Words,
    rest: Words,
    focus: FocusSpec = { ...NO_MESSAGES, also: [news] },
  ): Telling => {
    const text = joined([
      out.length > 0 && say`The chain goes on without ${listOf(out)}.`,
      say`<now>${now}</now>${rest}`,
    ]);
    return {
      text,
      assumes: chain.at(-1) === who ? [commits, joinPosition] : [],
      plain: say`${now}.`,
      title,
      weight: 'key',
      focus,
    };
  };
  if (before === undefined && old[0] !== who) {
    const rest = say`. Clients must repeat their unanswered writes there.`;
    return ofLossAtHead(at, state) ?? change(`${who} is the head`, say`${who} is the new head`, rest);
  }
  if (chain.length === 1 && out.length > 0)
    return change(
      `${who} is alone`,
      say`${who} is the whole chain`,
      say`, both head and tail. It commits each write at once.`,
    );
  if (before === undefined) return undefined;
  if (chain.at(-1) === who && !old.includes(who)) {
    const rest = say`, after ${before}. It had to copy the committed data first. A server always joins at the end, whatever its old place was.`;
    const focus = { ...NO_MESSAGES, also: [{ type: 'State', to: who }] };
    return change(`${who} is the tail`, say`${who} rejoins as the tail`, rest, focus);
  }
  if (chain.at(-1) === who && old.at(-1) !== who) {
    const rest = say`, so every write that it has is now committed. It sends the acks.`;
    const focus = { chain: 0, also: [{ type: 'Update', from: before, to: who }, news], settled: { type: 'Ack' } };
    return change(`${who} is the tail`, say`${who} is the new tail`, rest, focus);
  }
  const missed = payloadAt('Attached', past, past.cause(event.id))?.updates ?? [];
  const focus = { chain: 1, effects: false, also: [{ type: 'Attach', from: who, to: before }] };
  if (missed.length > 0 && old[old.indexOf(who) - 1] !== before) {
    const now = say`${before} sends ${updatesText(missed)} again`;
    return change('The gap is closed', now, say`, which ${who} had missed. That closes the gap.`, focus);
  }
  const text = say`${who} has asked ${before} for any updates that it missed. Now it takes new ones again.`;
  return { text, title: `${who} is ready`, focus };
}

/** A flaw can give the epoch before two chains. A chain comes from the one that shares a server with it. */
function chainBefore({ epoch, chain }: Announced, past: Trace): readonly ProcessId[] {
  const isBefore = ({ detail }: FoundStep<Announced>) =>
    detail.epoch === epoch - 1 && detail.chain.some((id) => chain.includes(id));
  return lastStep('configure', past, isBefore)?.detail.chain ?? chain;
}
