/** What a client of NTP and its servers say to each other. */
import { type EventsOf, inMs, message, type ProcessId, vocabularyOf, type WithReading } from '../../toolkit.ts';

/** Rounds of one life of a process: the next life's begin above them. */
export const ROUNDS_A_LIFE = 1_000_000;

/** The round tells a late reply from the one that is awaited. */
type Round = { readonly round: number };

export const messages = {
  Request: message<Round>({ tone: 'seeking', caption: ({ round }) => `request ${round % ROUNDS_A_LIFE}` }),
  /** T2 and T3: when the request came and when this reply left, by the server's clock. */
  Reply: message<Round & { readonly t2: number; readonly t3: number }>({
    reply: true,
    tone: 'leading',
    caption: ({ round, t3 }) => `reply ${round % ROUNDS_A_LIFE}: T3 ${inMs(t3, 3)}`,
  }),
};

type Timestamps = { readonly t1: number; readonly t2: number; readonly t3: number; readonly t4: number };

/** One request and its reply; all in µs, T1 and T4 by the client's clock, T2 and T3 by the server's. */
export type Exchange = Timestamps & {
  readonly server: ProcessId;
  /** By how much the server is believed to be ahead. */
  readonly offset: number;
  /** How long request and reply were under way together. */
  readonly delay: number;
};

/** How a clock was corrected, µs: `half` is the maximum error that is left. */
export type Correction = {
  readonly by: number;
  readonly mode: 'step' | 'slew';
  readonly half: number;
  readonly agreeing: readonly ProcessId[];
  /** Servers that were outvoted. */
  readonly left: readonly ProcessId[];
};

export const steps = {
  poll: (who: ProcessId, _: Round) => `${who} asks for the time`,
  exchange: (who: ProcessId, { server, offset, delay }: Exchange) =>
    `${who} computes that ${server} is ${aheadOrBehind(offset)}; the delay is ${inMs(delay, 3)}`,
  adjust: (who: ProcessId, { by, mode }: Correction) =>
    by === 0 ? `${who} computes an offset of 0` : `${who} ${mode}s its clock by ${inMs(by, 3)}`,
  undecided: (who: ProcessId, { answered, of }: { readonly answered: number; readonly of: number }) =>
    `${who} leaves its clock alone: ${of === 1 ? 'it has no usable reply' : `${answered} of ${of} servers replied, and no majority agrees`}`,
};

function aheadOrBehind(offset: number): string {
  return offset === 0 ? 'neither ahead nor behind' : `${inMs(Math.abs(offset), 3)} ${offset > 0 ? 'ahead' : 'behind'}`;
}

export type NtpEvent = EventsOf<typeof messages> & WithReading;
export type Of<Type extends NtpEvent['type']> = Extract<NtpEvent, { type: Type }>;
export const { send, step, detailOf, payloadAt, lastSent, stepAt, stepsIn } = vocabularyOf(messages, steps);
