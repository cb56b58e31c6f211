/** What generals say to each other: an order and the path it has come by. Oral orders carry no proof, signed ones do. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

export type Value = 'attack' | 'retreat';

/** What a general that heard nothing takes the order to be (OM(m), step 1). */
export const DEFAULT_VALUE: Value = 'retreat';

/** The generals an order has passed through, the commander first, the sender last. */
export type Path = readonly ProcessId[];

export type Report = {
  readonly path: Path;
  readonly value: Value;
  /** One for each general of the path; empty where messages are oral. */
  readonly signatures: readonly string[];
};

export const messages = {
  /** The commander's own. */
  Order: message<Report>({ tone: 'leading', caption: ({ value }) => value }),
  /** What another general says of it. */
  Relay: message<Report>({
    reply: true,
    tone: 'seeking',
    caption: ({ path, value }) => (path.length > 2 ? `${path.at(-2)}: ${value}` : `I heard ${value}`),
  }),
};

type Received = { readonly path: Path; readonly from: ProcessId; readonly value: Value };

export const steps = {
  /** What an honest general would say; what a traitor says stands in the message. */
  relay: (
    who: ProcessId,
    { path, to, value }: { readonly path: Path; readonly to: ProcessId; readonly value: Value },
  ) => (path.length === 1 ? `${who} orders ${to} to ${value}` : `${who} has to tell ${to}: ${quote(path, value)}`),
  late: (who: ProcessId, { from }: Received) => `${who} treats the message of ${from} as late: it counts as silence`,
  refuse: (who: ProcessId, { from, value }: Received) => `${who} rejects ${value} from ${from} as forged`,
  decide: (who: ProcessId, { value }: { readonly value: Value }) => `${who} decides to ${value}`,
};

export type GeneralEvent = EventsOf<typeof messages>;
export const { send, step, messageOf, stepOf, stepsIn } = vocabularyOf(messages, steps);

export function keyOf(path: Path): string {
  return path.join('.');
}

/** `S1 said attack`; of a longer path `S3 says S1 said attack`. */
function quote(path: Path, value: Value): string {
  const between = path.slice(1, -1).reverse();
  return `${between.map((one) => `${one} says `).join('')}${path[0]} said ${value}`;
}
