/** The sentences of the control plane, and of a server that takes its place in a new chain. */

import { joined, listOf, roundedLength } from '../../../core/base/words.ts';
import {
  inReach,
  type ProcessId,
  type ProcessState,
  type Scenario,
  type Step,
  type StepsOf,
  stateIn,
  type Telling,
  type Trace,
  type World,
} from '../../../core/sim/define.ts';
import { undecidedValues } from '../../raft/algorithm/embedded.ts';
import {
  type Configuration,
  chainOf,
  isController,
  parseConfiguration,
  predecessorOf,
} from '../algorithm/configuration.ts';
import { isSilent, joinPosition, storesFirst } from '../algorithm/control.ts';
import { type ControlState, controlPlane, leads } from '../algorithm/control-plane.ts';
import { payloadAt, type steps, stepsIn, updatesText } from '../algorithm/messages.ts';
import { serverIn, serverOf } from '../algorithm/server.ts';
import { placeOf } from '../algorithm/state.ts';
import { decidedChain } from './decided-chain.ts';
import { ofLossAtHead } from './tell-harm.ts';
import { lacksLease, tellGap } from './work.ts';

type Announcement = Pick<Step<typeof steps, 'configure'>, 'at' | 'process' | 'detail'>;

export const NO_MESSAGES = { chain: 0, effects: false };

/** A newer chain in the controller's log, not yet known to be agreed. */
export function proposedChain({ member, configuration }: ControlState): readonly ProcessId[] | undefined {
  const next =
    member &&
    undecidedValues(member)
      .map(parseConfiguration)
      .find(({ epoch }) => epoch > configuration.epoch);
  return next ? chainOf(next) : undefined;
}

/** The first announcement of another chain for the same epoch. */
export function rivalOf(configuration: Configuration, past: Trace): Announcement | undefined {
  return stepsIn('configure', past).find(
    ({ detail }) => detail.epoch === configuration.epoch && detail.chain.join() !== chainOf(configuration).join(),
  );
}

/** A controller proposes a chain, or stands for election while the chain is broken, and reaches too few others. */
export function ofMinority(
  process: ProcessId,
  isCandidate: boolean,
  world: World,
  { processes }: Scenario,
): Telling | undefined {
  const all = processes.filter(isController);
  const reached = inReach(world, process, all).length;
  const state = stateIn(controlPlane, world, process);
  if (state === undefined || 2 * reached > all.length) return undefined;
  const fault = `only ${reached} of ${all.length} controllers`;
  const head = { title: 'No majority', weight: 'key', phrases: { fault } } as const;
  if (isCandidate) {
    const gap = tellGap(world, chainOf(decidedChain(world)));
    const text = `${gap} ${process} asks for votes, but reaches ${fault}: itself. Without a majority it cannot repair the chain.`;
    return gap !== '' && reached === 1 ? { ...head, text } : undefined;
  }
  const chain = leads(state) && proposedChain(state);
  if (!chain) return undefined;
  return {
    ...head,
    text: `${process} still acts as leader and proposes a new chain, but its side has ${fault}. Without a majority it may not announce that chain.`,
    focus: NO_MESSAGES,
  };
}

export function ofConfiguration(
  { process, detail: { epoch } }: Extract<StepsOf<typeof steps>, { name: 'configure' }>,
  world: World,
  scenario: Scenario,
  past: Trace,
): Telling | undefined {
  // A member of a group that only learns what its leader has decided is no news.
  const controller = stateIn(controlPlane, world, process);
  if (controller === undefined || !leads(controller) || controller.configuration.epoch !== epoch) return undefined;
  const { configuration } = controller;
  const earlier = stepsIn('configure', past)
    .filter((one) => isController(one.process))
    .slice(0, -1);
  const hasForgotten = controller.member === null && epoch === 1 && earlier.length > 0;
  if (hasForgotten)
    return { text: `${process} has forgotten its epochs and announces the first chain again.`, title: 'Epoch 1 again' };
  const chain = chainOf(configuration);
  const row = chain.join(' → ');
  if (
    controller.member !== null &&
    earlier.some(({ detail }) => detail.epoch === epoch && detail.chain.join(' → ') === row)
  )
    return undefined;
  if (epoch === 1)
    return {
      text: `The servers form a chain. Writes enter at ${chain[0]}, the head, and travel to ${chain.at(-1)}, the tail.`,
      title: 'The chain',
      focus: NO_MESSAGES,
    };
  const now = `The chain of epoch ${epoch} is ${row}`;
  const added = configuration.members.find(({ since }) => since === epoch);
  const focus = { ...NO_MESSAGES, also: [{ type: 'Configure', from: process, to: chain, since: world.at }] };
  const rival = rivalOf(configuration, past);
  if (rival !== undefined) return ofSecondChain(process, chain, rival, focus);
  if (added !== undefined)
    return {
      text: `${added.id} has copied the data, so ${process} adds it as the new tail. ${now}.`,
      rule: joinPosition,
      title: `${added.id} joins`,
      weight: 'key',
      phrases: { now },
      focus,
    };
  const before = chainBefore(earlier, epoch, chain) ?? [];
  const out = before.filter((id) => !chain.includes(id));
  return ofRemoval({ process, controller, out, now, focus }, world, scenario);
}

function ofSecondChain(
  process: ProcessId,
  chain: readonly ProcessId[],
  rival: Announcement,
  focus: Telling['focus'],
): Telling {
  const fault = `epoch ${rival.detail.epoch} has two chains`;
  const [first, second] = [rival.detail.chain, chain].map(
    (one) => one.join(' → ') + (one.length === 1 ? ' alone' : ''),
  );
  const text =
    rival.process === process
      ? `${process} forgot its epochs in a crash, and uses a number again. So ${fault}: the first was ${first}, the second is ${second}.`
      : `Without waiting for a majority, ${rival.process} has announced ${first}, and ${process} announces ${second}. So ${fault}.`;
  const earlier = { type: 'Configure', from: rival.process, to: rival.detail.chain[0], until: rival.at };
  return {
    text,
    title: 'Two chains in one epoch',
    weight: 'harm',
    phrases: { fault },
    focus: rival.process === process ? NO_MESSAGES : { ...focus, also: [earlier, ...(focus?.also ?? [])] },
  };
}

interface Removal {
  readonly process: ProcessId;
  readonly controller: ControlState;
  readonly out: readonly ProcessId[];
  /** The words on the new chain. */
  readonly now: string;
  readonly focus: Telling['focus'];
}

function ofRemoval({ process, controller, out, now, focus }: Removal, world: World, { faults }: Scenario): Telling {
  const { epoch } = controller.configuration;
  const row = chainOf(controller.configuration).join(' → ');
  // A controller that is made to suspect a server ignores its heartbeats.
  const isSuspected = faults.some(
    (one) => one.kind === 'trigger' && one.at <= world.at && out.some((id) => one.timer === `suspect${id}`),
  );
  // A new leader may finish what an earlier one proposed, without having waited itself.
  const reading = world.processes.find(({ id }) => id === process)?.clock.monotonic ?? 0;
  if (out.length === 0 || isSuspected || !out.every((id) => isSilent(controller, id, reading))) {
    const text = joined([
      out.length > 0 &&
        (isSuspected
          ? `${process} suspects ${listOf(out)}.`
          : controller.member === null
            ? `${process} takes ${listOf(out)} out.`
            : `${process} leads now, and completes the proposal in its log to take ${listOf(out)} out.`),
      `${now}.`,
    ]);
    return { text, title: `New chain, epoch ${epoch}`, weight: 'key', phrases: { now }, focus };
  }
  const fault = `no heartbeat from ${listOf(out)}`;
  const isAgreed = controller.member !== null && storesFirst(controller);
  const silence = roundedLength(controller.options.detectAfter);
  const oldTail = world.processes.find((one) => out.includes(one.id) && isTailWithoutLease(one));
  return {
    text: oldTail
      ? `With ${fault}, the chain is now ${row}. The lease of ${oldTail.id} is over, so it answers no reads.`
      : isAgreed
        ? `${process} hears ${fault}. A majority of the controllers has stored the new chain, so it announces ${row}.`
        : `${process} has had ${fault} for at least ${silence}. Only now does it announce a new chain: ${row}, in epoch ${epoch}.`,
    title: `New chain, epoch ${epoch}`,
    weight: 'key',
    phrases: { fault, now: row },
    focus: {
      ...focus,
      chain: isAgreed && !oldTail ? 1 : 0,
      missing: { type: 'Heartbeat', from: out, since: world.at, words: 'no heartbeat' },
    },
  };
}

function isTailWithoutLease({ snapshot, status, clock }: ProcessState): boolean {
  const state = serverOf(snapshot);
  return state !== undefined && status === 'up' && placeOf(state) === 'tail' && lacksLease(state, clock.monotonic);
}

/** A server has all that its predecessor had, so its place in the new chain counts. */
export function ofSync(
  { id, process, detail }: Extract<StepsOf<typeof steps>, { name: 'sync' }>,
  world: World,
  past: Trace,
): Telling | undefined {
  const state = serverIn(world, process);
  if (state?.configuration.epoch !== detail.epoch) return undefined;
  const chain = chainOf(state.configuration);
  const old = chainBefore(stepsIn('configure', past), detail.epoch, chain) ?? chain;
  const out = old.filter((one) => !chain.includes(one));
  const cause = out.length > 0 && `The chain goes on without ${listOf(out)}.`;
  const before = predecessorOf(state.configuration, process);
  const news = { ...NO_MESSAGES, also: [{ type: 'Configure', to: process }] };
  const told = (title: string, now: string, rest: string, focus: Telling['focus']): Telling => ({
    text: joined([cause, now + rest]),
    title,
    weight: 'key',
    phrases: { now },
    focus,
  });
  if (before === undefined) {
    if (old[0] === process)
      return chain.length === 1 && cause
        ? told(
            `${process} is alone`,
            `${process} is the whole chain`,
            ', both head and tail. It commits each write at once.',
            news,
          )
        : undefined;
    return (
      ofLossAtHead(state, world, past) ??
      told(
        `${process} is the head`,
        `${process} is the new head`,
        '. Clients must repeat their unanswered writes there.',
        news,
      )
    );
  }
  const missed = payloadAt('Attached', past, past.cause(id))?.updates ?? [];
  const focus = { chain: 1, effects: false, also: [{ type: 'Attach', from: process, to: before }] };
  if (chain.at(-1) === process && old.at(-1) !== process)
    return old.includes(process)
      ? told(
          `${process} is the tail`,
          `${process} is the new tail`,
          ', so every write that it has is now committed. It sends the acks.',
          { chain: 0, also: [{ type: 'Update', from: before, to: process }, ...news.also], settled: { type: 'Ack' } },
        )
      : told(
          `${process} is the tail`,
          `${process} rejoins as the tail`,
          `, after ${before}. It had to copy the committed data first. A server always joins at the end, whatever its old place was.`,
          { ...NO_MESSAGES, also: [{ type: 'State', to: process }] },
        );
  if (missed.length > 0 && old[old.indexOf(process) - 1] !== before)
    return told(
      'The gap is closed',
      `${before} sends ${updatesText(missed)} again`,
      `, which ${process} had missed. That closes the gap.`,
      focus,
    );
  return {
    text: `${process} has asked ${before} for any updates that it missed. Now it takes new ones again.`,
    title: `${process} is ready`,
    focus,
  };
}

/** A flaw can give the epoch before two chains. A chain comes from the one that shares a server with it. */
function chainBefore(
  configured: readonly { readonly detail: { readonly epoch: number; readonly chain: readonly string[] } }[],
  epoch: number,
  chain: readonly string[],
): readonly string[] | undefined {
  const chains = configured.flatMap(({ detail }) => (detail.epoch === epoch - 1 ? [detail.chain] : []));
  return chains.findLast((one) => one.some((id) => chain.includes(id))) ?? chains.at(-1);
}
