/** Can these timestamps occur, with two given events concurrent? The jumps give away some of the messages. */

import * as clockStrings from '#strings/practice-logical-clocks.ts';
import { type ClockEvent, eventsAt } from '../../common/stamped-exam-model.ts';
import { exam, joined, present, type ViolatedClaim } from '../../toolkit.ts';
import { jumpsIn, type LamportState, model } from './model.ts';
import * as strings from './strings.ts';

type Stamp = ClockEvent<number>;
type Pair = readonly [earlier: Stamp, later: Stamp];

interface State extends LamportState {
  /** The events that are said to be concurrent. Only a complete run has them. */
  readonly pair: Pair | undefined;
}

const EVENTS = 13;

export const canOccur = exam<State>({
  form: 'occur',
  id: 'occur-timestamps',
  title: strings.sequencesTitle,
  asks: strings.sequencesAsks,
  model: {
    ...model,
    note: clockStrings.openNote,
    read: (run, taken) => withConcurrentPair(model.read(run, taken)),
    show: (state) =>
      model.show(state).map((table) => ({
        ...table,
        rows: [...table.rows, { name: strings.concurrent, cells: [state.pair?.map(nameOf).join(', ')] }],
      })),
  },
  steps: [EVENTS, EVENTS],
  interest(state) {
    const { pair, events, processes } = state;
    if (!pair || processes.some((id) => eventsAt(state, id).length < 2)) return 0;
    const jumps = jumpsIn(state);
    const hasGap = jumps.some((jump) => events.every(({ value }) => value !== jump.value - 1));
    // A missing number, or a single message between the two events, is seen at a glance.
    return hasGap || forcedChain(state, pair)?.length === 1 ? 0 : Math.max(0, jumps.length - 2);
  },
  /** Names another pair, or moves the timestamps of a process from some event on. They still rise. */
  alter(state, random) {
    if (random.chance(0.7)) return { ...state, pair: random.oneOf(doubtfulPairs(state)) };
    const first = random.oneOf(state.events);
    const shift = random.within(first.before + 1 - first.value, 1);
    const moved = eventsAt(state, first.process).filter(({ number }) => number >= first.number);
    return withConcurrentPair({
      ...state,
      events: state.events.map((one) => (moved.includes(one) ? { ...one, value: one.value + shift } : one)),
    });
  },
  violated: (state) => jumpsIn(state).flatMap((jump) => missingSend(state, jump) ?? [])[0] ?? orderedPair(state),
  explain(state) {
    const [earlier, later] = present(state.pair, 'pair');
    const messages = jumpsIn(state).map((jump) => `${jump.from}:${jump.received} → ${nameOf(jump)}`);
    return joined([clockStrings.messagesSuffice(messages.join(', ')), strings.noChain(nameOf(earlier), nameOf(later))]);
  },
});

function nameOf({ process, value }: Stamp): string {
  return `${process}:${value}`;
}

/** Takes the pair whose timestamps are furthest apart. */
function withConcurrentPair(state: LamportState): State {
  const distance = ([earlier, later]: Pair) => later.value - earlier.value;
  const [pair] = (state.events.length === EVENTS ? doubtfulPairs(state) : [])
    .filter(([earlier, later]) => !later.past.includes(earlier.number))
    .sort((a, b) => distance(b) - distance(a));
  return { ...state, pair };
}

/** The later event's process has jumped past the earlier event, so it may have heard of it. */
function doubtfulPairs(state: LamportState): readonly Pair[] {
  const jumps = jumpsIn(state);
  return state.events.flatMap((later) => {
    const jump = jumps.findLast(({ process, value }) => process === later.process && value <= later.value);
    return state.events
      .filter(
        ({ process, value }) => jump && process !== later.process && value < jump.value && value + 3 <= later.value,
      )
      .map((earlier): Pair => [earlier, later]);
  });
}

/** The events that can have sent the message of a jump. */
function sendersOf(state: State, jump: Stamp): readonly Stamp[] {
  const jumps = jumpsIn(state);
  return state.events.filter((one) => one.value === jump.value - 1 && !jumps.includes(one));
}

/** Each jump to t needs a send event of its own with t − 1. */
function missingSend(state: State, jump: Stamp): ViolatedClaim | undefined {
  const { process, value } = jump;
  const { length } = sendersOf(state, jump);
  if (length === 0)
    return { claim: clockStrings.receiveIsNoSend, because: strings.onlyReceives(process, value, value - 1) };
  const rival = jumpsIn(state).find((one) => one.value === value && one !== jump);
  return (
    rival && { claim: strings.oneReceiver, because: strings.oneSendForTwo(process, rival.process, value, value - 1) }
  );
}

/** The fewest jumps that lead from one event to the other, whichever events have sent their messages. */
function forcedChain(state: State, [earlier, later]: Pair): readonly Stamp[] | undefined {
  if (later.value < earlier.value) return undefined;
  if (later.process === earlier.process) return [];
  return jumpsIn(state)
    .filter(({ process, value }) => process === later.process && value <= later.value)
    .flatMap((jump) => {
      const chains = sendersOf(state, jump).map((send) => forcedChain(state, [earlier, send]));
      return chains.length > 0 && chains.every((one) => one !== undefined) ? [[...new Set(chains.flat()), jump]] : [];
    })
    .sort((a, b) => a.length - b.length)[0];
}

function orderedPair(state: State): ViolatedClaim | undefined {
  const { pair } = state;
  const chain = pair && forcedChain(state, pair);
  if (!pair || !chain) return undefined;
  const links = chain.map((jump) =>
    strings.jumpNeeds(nameOf(jump), sendersOf(state, jump).map(nameOf).join(` ${strings.or} `)),
  );
  return {
    claim: clockStrings.transitivity,
    because: joined([...links, strings.soBefore(nameOf(pair[0]), nameOf(pair[1]))]),
  };
}
