/** What a game says many times a second: where everybody is, and where a player wants to go. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

/** The whole game at one moment; `number` counts the server's ticks from 1, `places` are on a line from 0 to 100. */
export type Snapshot = { readonly number: number; readonly places: Readonly<Record<ProcessId, number>> };
/** −1: left, 1: right. `number` counts a player's inputs from 1. */
export type Input = { readonly number: number; readonly heading: number };

export const messages = {
  Snapshot: message<Snapshot>({ tone: 'leading', caption: ({ number }) => `snapshot ${number}` }),
  Input: message<Input>({ caption: ({ heading }) => (heading > 0 ? 'right' : 'left'), routine: () => true }),
};

export const steps = {
  tick: (who: ProcessId, { number }: Snapshot) => `${who} takes snapshot ${number}`,
  /** `missed`: snapshots between the last one shown and this one. */
  show: (who: ProcessId, { number }: { readonly number: number; readonly missed: number }) =>
    `${who} shows snapshot ${number}`,
  late: (who: ProcessId, { number, shown }: { readonly number: number; readonly shown: number }) =>
    `${who} drops snapshot ${number}${number > shown ? '' : `: it shows ${shown} already`}`,
};

type Timer<Type extends string> = { readonly type: Type };
export type GameEvent = EventsOf<typeof messages> | Timer<'tick'> | Timer<'inputs'>;
export type Of<Type extends GameEvent['type']> = Extract<GameEvent, { readonly type: Type }>;
export const { send, step, detailOf, messageAt, messageOf, payloadAt, stepsIn } = vocabularyOf(messages, steps);

export function isPlayer(process: ProcessId): boolean {
  return process.startsWith('P');
}
