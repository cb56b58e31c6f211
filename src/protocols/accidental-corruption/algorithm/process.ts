/** The first process asks all others for the time and believes what survives three tests: checksum, range, majority. */
import { type ProcessId, type Reaction, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { agree, type Offer } from './agree.ts';
import { BLOCKS, blamedIn, diagnose, flipPosition, wordAt } from './hamming.ts';
import {
  type Correction,
  checksumOf,
  type Of,
  type Reason,
  send,
  step,
  type Time,
  type TimeEvent,
} from './messages.ts';
import type { TimeInput } from './options.ts';

/** Rounds between two restarts at most. */
const ROUNDS = 1_000_000;

export interface TimeState extends Pick<TimeInput, 'options' | 'rules'> {
  /** Whom it asks; nobody: it is a server itself. */
  readonly servers: readonly ProcessId[];
  readonly round: number;
  readonly isCollecting: boolean;
  /** Monotonic reading at the beginning of the round. */
  readonly askedAt: number;
  /** Answers of the round, in order of their arrival; at most one a server. */
  readonly offers: readonly Offer[];
  readonly accepted: number | undefined;
}

type Next = Reaction<TimeState>;

export const timeProcess = reducer<TimeState, TimeEvent>({
  id: 'accidental-corruption',
  create: ({ id, processes, options, rules, incarnation }: TimeInput) => {
    const [asker, ...servers] = processes;
    return {
      servers: id === asker ? servers : [],
      options,
      rules,
      round: incarnation * ROUNDS,
      isCollecting: false,
      askedAt: 0,
      offers: [],
      accepted: undefined,
    };
  },
  start: (state, { id, processes: [asker] }) => [
    state,
    id === asker ? [startTimer('interval', state.options.interval)] : [],
  ],
  on: { interval: askAll, timeout: decide, TimeRequest: tellTime, Time: check },
});

const rule = rulesOver(({ rules }: TimeState) => rules, {
  checksum: ['text', 'the checksum in the answer'],
  computed: ['text', 'the checksum that the client computes from the answer'],
  odd: ['condition', 'the block has an odd number of ones'],
  syndrome: ['number', 'the sum of those of the checks 1, 2 and 4 that fail'],
  time: ['time', 'the time in the answer'],
  clock: ['time', 'the client’s own clock'],
  plausible: ['time', 'the plausible range', ({ options }) => options.plausible],
  agreeing: ['number', 'the servers in the largest group that agrees'],
  answers: ['number', 'the valid answers', ({ offers }) => offers.length],
  servers: ['number', 'the servers that were asked', ({ servers }) => servers.length],
});

function askAll(state: TimeState, { reading }: TimeEvent): Next {
  const round = state.round + 1;
  const requests = state.servers.map((to) => send(to, 'TimeRequest', { round }));
  return [
    { ...state, round, isCollecting: true, askedAt: reading.monotonic, offers: [] },
    [...requests, startTimer('timeout', state.options.timeout)],
  ];
}

function tellTime(state: TimeState, { from, payload: { round }, reading }: Of<'TimeRequest'>): Next {
  const { code } = state.options;
  const answer = { round, time: reading.wall, ...(code === 'hamming' && { code }) };
  return [state, [send(from, 'Time', { ...answer, checksum: checksumOf(answer) })]];
}

export const isIntact = rule('intact', {
  says: 'The checksum matches.',
  source: 'Kleppmann, chapter 8',
  facts: ['checksum', 'computed'],
  is: 'checksum = computed',
});

export const isCorrectable = rule('correctable', {
  says: 'The damaged block has an odd number of ones, as after one flip.',
  source: 'Hamming 1950',
  facts: ['odd', 'syndrome'],
  is: 'odd',
});

/** No fault damages more than one block of an answer. */
function correct(state: TimeState, server: ProcessId, answer: Time): Correction | undefined {
  if (answer.code === undefined) return undefined;
  for (const block of BLOCKS) {
    const word = wordAt(answer.time, answer.checksum, block);
    const position = blamedIn(word);
    if (position !== undefined && isCorrectable(state, diagnose(word)))
      return { ...answer, server, position, corrected: flipPosition(answer.time, block, position) };
  }
  return undefined;
}

export const isPlausible = rule('plausible', {
  says: 'The time is near its own.',
  source: 'Kleppmann, chapter 8',
  facts: ['time', 'clock', 'plausible'],
  is: 'abs(time - clock) <= plausible',
});

function check(state: TimeState, { from, payload, reading }: Of<'Time'>): Next {
  const { round, checksum } = payload;
  const isLate = !state.isCollecting || round !== state.round;
  if (isLate || state.offers.some(({ server }) => server === from)) return [state, []];
  const matches = isIntact(state, { checksum, computed: checksumOf(payload) });
  const correction = matches ? undefined : correct(state, from, payload);
  const time = correction?.corrected ?? payload.time;
  const effects = correction ? [step('correct', correction)] : [];
  const reject = (reason: Reason): Next => [state, [...effects, step('reject', { server: from, reason, time })]];
  if (!matches && !correction) return reject('checksum');
  if (!isPlausible(state, { time, clock: reading.wall })) return reject('range');
  // The server read its clock at some moment since the request was sent.
  const offer = { server: from, low: time - reading.monotonic, high: time - state.askedAt };
  return [{ ...state, offers: [...state.offers, offer] }, effects];
}

export const comparesAnswers = rule('compares-answers', {
  says: 'It compares all valid answers, instead of trusting the first.',
  source: 'Marzullo 1984',
  is: 'true',
});

export const isMajority = rule('majority', {
  says: 'More than half of the servers agree.',
  source: 'Marzullo 1984',
  facts: ['agreeing', 'answers', 'servers'],
  is: 'agreeing > servers / 2',
});

function decide(before: TimeState, { reading }: TimeEvent): Next {
  const { offers, options } = before;
  const state = { ...before, isCollecting: false };
  const rest = startTimer('interval', options.interval);
  const compares = comparesAnswers(state);
  const compared = compares ? offers : offers.slice(0, 1);
  const agreed = agree(compared);
  const isEnough = !compares || isMajority(state, { agreeing: agreed?.agreeing.length ?? 0 });
  if (agreed === undefined || !isEnough) return [state, [step('undecided', { answers: offers.length }), rest]];
  const { agreeing, bound, offset } = agreed;
  const outvoted = compared.filter(({ server }) => !agreeing.includes(server));
  const time = offset + reading.monotonic;
  return [
    { ...state, accepted: time },
    [
      ...outvoted.map(({ server }) => step('outvote', { server })),
      step('accept', { time, bound, servers: agreeing }),
      rest,
    ],
  ];
}
