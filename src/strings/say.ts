/**
 * Sentences that keep what they were built from. Pictures and comparisons use that, and never read the words, so a
 * sentence can be reworded or translated freely (docs/dev/moments.md).
 */

/** A plain string is words without data. No words at all are the empty string. */
export type Words = Said | string;

/** The result of a function that gives a string for a string, and keeps the data of a `Said`. */
export type Like<Given extends Words> = Given extends string ? string : Said;

export type Colour = 'now' | 'settled' | 'fault';

export class Said {
  readonly text: string;
  /** What was put in, in its order: ids, numbers, and labels such as `x=3` or a message's caption. */
  readonly data: readonly string[];
  /** The parts of the text that are coloured. */
  readonly phrases: Readonly<Partial<Record<Colour, Said>>>;
  /** The sentences and phrases that it was put together from. */
  readonly parts: readonly string[];

  constructor({ text, data = [], phrases = {}, parts = [text] }: Partial<Said> & Pick<Said, 'text'>) {
    this.text = text;
    this.data = data;
    this.phrases = phrases;
    this.parts = parts;
  }

  toString(): string {
    return this.text;
  }
}

const SLOT = '\0';
/** A tagged phrase, or slots with what belongs to them: `x=${value}`, `${wait} ms`, `“alive ${number}”`. */
const PIECE = /<(now|settled|fault)>(.*?)<\/\1>|“[^”<\0]*\0[^”<]*”|[^\s<\0]*\0[^\s<]*(?: [mµ]?s\b)?/gs;

/**
 * say`${who} <now>writes x=${value}</now>.` has the data `S1` and `x=3`, and a blue phrase. A slot is data, unless it
 * holds another `say`. Tags count only in the template, so a user's value stays text.
 */
export function say(template: readonly string[], ...slots: readonly unknown[]): Said {
  return filled(template.join(SLOT), slots.values());
}

function filled(pattern: string, slots: Iterator<unknown>): Said {
  const sources: Partial<Said>[] = [];
  const text = pattern.replace(PIECE, (piece, colour?: Colour, inner = '') => {
    const said = colour ? filled(inner, slots) : label(piece, slots);
    sources.push(said, colour ? { phrases: { [colour]: said } } : {});
    return said.text;
  });
  return madeOf(text, [{ parts: [text] }, ...sources]);
}

/** Fills the slots of one piece. The words of a nested `say` are no part of its data. */
function label(piece: string, slots: Iterator<unknown>): Said {
  const [start = '', ...gaps] = piece.split(SLOT);
  const given = gaps.map(() => slots.next().value);
  const written = (spell: (slot: unknown) => string) =>
    start + gaps.map((gap, place) => spell(given[place]) + gap).join('');
  const data = given.every((one) => one instanceof Said)
    ? []
    : [written((one) => (one instanceof Said ? ' ' : String(one)))];
  const parts = given.filter((one) => typeof one === 'string');
  return madeOf(written(String), [{ data, parts }, ...given.filter((one) => one instanceof Said)]);
}

/** `text` with all that the sources were built from. Of two phrases of one colour, the later stays. */
export function madeOf(text: string, sources: readonly Partial<Said>[]): Said {
  return new Said({
    text,
    data: sources.flatMap(({ data = [] }) => data),
    phrases: Object.assign({}, ...sources.map(({ phrases }) => phrases)),
    parts: sources.flatMap(({ parts = [] }) => parts),
  });
}

export function asSaid(words: Words): Said {
  return typeof words === 'string' ? new Said({ text: words }) : words;
}

/** For a text that the trace holds, such as a claim's finding. It cannot be reworded, so all of it is data. */
export function fromTrace(text: string): Words {
  return text && say`${text}`;
}

/** Changes the words, and keeps the data. */
export function rewritten<Given extends Words>(words: Given, change: (text: string) => string): Like<Given> {
  const text = change(String(words));
  // The compiler does not narrow a conditional type.
  return (words instanceof Said && text !== '' ? new Said({ ...words, text }) : text) as Like<Given>;
}

export function withPhrases(words: Words, phrases: Said['phrases']): Said {
  return new Said({ ...asSaid(words), phrases });
}

export function uncoloured(words: Words): Words {
  return words && withPhrases(words, {});
}

/** Whether `part` was put into `whole`. The same words that were written anew do not count. */
export function alreadySays(whole: Words, part: Words): boolean {
  return part === '' || asSaid(part).parts.every((one) => asSaid(whole).parts.includes(one));
}

/** `whole` with other words, or none, where `part` was put in. */
export function replaced(whole: Words, part: Words, other: Words = ''): Words {
  if (part === '' || !alreadySays(whole, part)) return whole;
  const change = (text: string) => text.replace(String(part), () => String(other));
  return rewritten(whole, (text) => change(text).replace(/ {2,}/, ' ').trim());
}

export function areSameWords(one: Words | undefined, other: Words | undefined): boolean {
  return one?.toString() === other?.toString();
}

/** Each sentence once. */
export function distinct<Given extends Words>(all: readonly Given[]): Given[] {
  return [...new Map(all.map((one) => [String(one), one])).values()];
}
