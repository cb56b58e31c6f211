/** Finds the log lines or JSON records that contain lists of numbers, with each one's process and kind of event. */

export type LogEventKind = 'send' | 'receive' | 'local';

export interface ListLine {
  readonly host: string;
  readonly lists: readonly (readonly number[])[];
  readonly words: string;
  readonly deed: LogEventKind | undefined;
  /** The process that the words name after "from". */
  readonly sender: string | undefined;
  /** The line contains a word such as "clock" or "vector". */
  readonly isCalledClock: boolean;
  readonly line: number;
  /** The number of an earlier line from which this one takes its process or its text. */
  readonly lineAbove?: number | undefined;
}

const MAX_COLUMNS = 1_000;
const MAX_PLACES = 64;
const LIST = /[[(<{⟨] ?(\d{1,9}(?:(?: ?[,;] ?| {1,3})\d{1,9}){1,63})[, ]{0,2}[\])>}⟩]/g;
const CLOCK = /clock|vector|stamp|\b(?:vc|vt|vv|ts)(?![a-z])|clk|reloj|时钟/i;
/** As in `with vector clock: [1, 0]`. */
const CLOCK_LABEL = /(?<=^|[\s,;|])(?:with )?(?:vector[ _]?)?(?:clock|vector|timestamp|vc|vt|ts) ?[:=]? ?$/i;
/** Labels of lists that are not clocks, although their numbers may also increase by one. */
const OTHER_LIST = /(?:index|log|entries|votes?|peers|queue|pos|position|score|data|values?|payload)\W{0,4}$/i;
const NOUN = 'process|proceso|proc|node|server|client|peer|replica|thread|rank|worker|site|machine|host|pid|进程';
const NAME = new RegExp(
  String.raw`(?<![a-z\d])(?:(?:${NOUN})(?:[ _]?id)?[\s:=#_[(-]{0,20}(?:[pn]?\d{1,9}|(?<![a-z])[a-z](?! [a-z]{2,} (?:to|from)\b))|[pns][_-]?\d{1,3})(?![a-z\d]|, ?\d)`,
  'gi',
);
/** Any name at the start of the line, optionally after a timestamp. */
const FIRST_WORD = /^(?:[\d\s:./,TZ[\]-]{8,40}\s)?\W{0,3}(\p{L}[\p{L}\d_-]{0,30}|\d{1,3}(?=[\]:]))/u;
/** A name followed by a verb, as in "Alice sends". */
const SUBJECT = /^\W?(?!message|msg|event|clock|vector)(\p{L}{1,30})\W{1,3}(?:sends|receives|delivers)\b/iu;
/** A bare process id. */
const BY_ID = /\b(?:sent (?:from|by)|received (?:at|by|in)|(?:happened|event) (?:in|at)) (\d{1,9})(?![:.]?\d)/i;
/** As Python, Java and Go print a map of counters. */
const MAP = /(?:\{|map\[)((?:'?\w{1,30}'?[:=] ?\d{1,9}(?:, ?| |(?=[}\]]))){2,64})[}\]]/g;
/** A vector clock as Erlang prints it: pairs without the zero counters, followed by the writer's name. */
const PAIRS = /^.{0,40}?\[((?:\{\w{1,30}, ?\d{1,9}\},? ?){1,64})\] (\w{1,30})\b/gm;
const EVENT_VERBS =
  /(?<![a-z])(?:(?<send>send|sent|broadcast|multicast|forward|repl(?:y|ies|ied)|env[ií])|(?<receive>rec(?:ei|ie|v|ib)|rcv|got\b|gets\b|deliver)|(?<local>internal|local(?![ _]?(?:clock|time|vector|vc))))|(?<sent>发送)|(?<got>收到|接收)/gi;
/** Lines that are not events: they compare events, or report a message that has not been delivered. */
const NO_EVENT = /concurrent|happen(?:s|ed)?[ -]before|\|\||buffer(?:ed|ing|s)|delay(?:ed|ing)|queued|discard/i;
const HOST_KEY = /^(?:process|proc|node|host|pid|server|replica|peer|rank|p)_?(?:id|name)?$/i;

export function listLines(text: string): readonly ListLine[] {
  const records = /^\s*(?:\[\s*)?\{\s*"/.test(text) ? recordsIn(text) : [];
  return records.length > 0 ? records : linesIn(withMapsAsLists(withPairsAsLists(text)));
}

/**
 * Rewrites maps as lists, but only if all maps have the same keys: a list position must always mean the same process.
 */
function withMapsAsLists(text: string): string {
  const entriesOf = (map: string) =>
    [...map.matchAll(/(\w+)'?[:=] ?(\d+)/g)].sort(([, one = ''], [, other = '']) => (one < other ? -1 : 1));
  const keys = new Set([...text.matchAll(MAP)].map(([, map = '']) => String(entriesOf(map).map(([, key]) => key))));
  if (keys.size !== 1) return text;
  return text.replace(
    MAP,
    (_, map: string) =>
      `[${entriesOf(map)
        .map(([, , count]) => count)
        .join(', ')}]`,
  );
}

function withPairsAsLists(text: string): string {
  const countsOf = (pairs: string) =>
    new Map([...pairs.matchAll(/(\w+), ?(\d+)/g)].map(([, key, count]) => [key, count]));
  const keys = [...new Set([...text.matchAll(PAIRS)].flatMap(([, pairs = '']) => [...countsOf(pairs).keys()]))];
  if (keys.length > MAX_PLACES) return text;
  return text.replace(PAIRS, (whole, pairs: string, writer: string) => {
    const counts = countsOf(pairs);
    return counts.has(writer) ? `${writer} [${keys.map((key) => counts.get(key) ?? 0).join(', ')}]` : whole;
  });
}

/** "P1", "Process 1" and "1" are one process. */
export function keyOf(name: string): string {
  return /\d+$|(?<![a-z])[a-z]$/i.exec(name)?.[0].toLowerCase() ?? name.toLowerCase();
}

/** An event's text without its leading process name, and without its clock if that is the only list in the text. */
export function ownWords(words: string, host: string, clock: readonly number[]): string {
  const [list, ...others] = words.matchAll(LIST);
  const isClock = list !== undefined && others.length === 0 && String(list[1]?.split(/\D+/)) === String(clock);
  const parts = isClock
    ? [words.slice(0, list.index).replace(CLOCK_LABEL, ''), words.slice(list.index + list[0].length)]
    : [words];
  const rest = `${parts.map((part) => part.trim()).join(' ')} `;
  const name = [`${host} `, `${host}: `, `[${host}] `].find((one) => rest.startsWith(one)) ?? '';
  return rest.slice(name.length).replace(/^[\s,;:|]+|[\s,;:|]+$/g, '');
}

function linesIn(text: string): readonly ListLine[] {
  const found: ListLine[] = [];
  /** The previous line that named a process. A clock may be printed below the line that names its process and event. */
  let above: { readonly host: string; readonly words: string; readonly line: number } | undefined;
  for (const [index, whole] of text.split('\n').entries()) {
    const own = whole.slice(0, MAX_COLUMNS).trim().replace(/\s+/g, ' ');
    if (own.startsWith('#') || NO_EVENT.test(own)) continue;
    const all = listsIn(own);
    const lists = all.length === 1 && /\bbefore\b/i.test(own) ? [] : all;
    const named = writerOf(own) ?? BY_ID.exec(own)?.[1] ?? SUBJECT.exec(own)?.[1];
    if (lists.length === 0) {
      if (named !== undefined) above = { host: named, words: deedOf(own) === undefined ? '' : own, line: index + 1 };
      continue;
    }
    const host = named ?? above?.host ?? FIRST_WORD.exec(own)?.[1];
    const isBelow = above !== undefined && keyOf(above.host) === keyOf(host ?? '') && deedOf(own) === undefined;
    const words = isBelow ? `${above?.words} ${own}` : own;
    const lineAbove = isBelow || named === undefined ? above?.line : undefined;
    if (host !== undefined) found.push({ ...lineOf(host, lists, words, index + 1), lineAbove });
    above = above && named === undefined ? { ...above, words: '' } : undefined;
  }
  return found;
}

function recordsIn(text: string): readonly ListLine[] {
  const found: ListLine[] = [];
  let [line, counted] = [1, 0];
  for (const { 0: json, index } of text.matchAll(/\{[^{}]{1,4000}\}/g)) {
    line += text.slice(counted, index).split('\n').length - 1;
    counted = index;
    const fields = fieldsOf(json);
    const writer = fields.find(([key]) => HOST_KEY.test(key));
    const words = fields
      .filter((field) => field !== writer)
      .map(([key, value]) => (/^(?:event|type|kind|action|msg|message)$/i.test(key) ? value : `${key} ${value}`))
      .join(' ');
    const [host, lists] = [writer?.[1] ?? writerOf(words), listsIn(words)];
    if (host !== undefined && lists.length > 0) found.push(lineOf(host, lists, words, line));
  }
  return found;
}

function fieldsOf(json: string): readonly (readonly [string, string])[] {
  try {
    return Object.entries(JSON.parse(json) as object)
      .filter(([, value]) => value !== null)
      .map(([key, value]) => [key, typeof value === 'string' ? value : JSON.stringify(value)]);
  } catch {
    return [];
  }
}

function lineOf(host: string, lists: ListLine['lists'], words: string, line: number): ListLine {
  const from = /\bfrom[ :=]{1,3}(.{1,40})/i.exec(words)?.[1] ?? '';
  const [name] = from.matchAll(NAME);
  const sender = name?.index === 0 ? name[0] : /^[\p{L}\d_-]+/u.exec(from)?.[0];
  return { host, lists, words: words.trim(), deed: deedOf(words), sender, isCalledClock: CLOCK.test(words), line };
}

function listsIn(words: string): ListLine['lists'] {
  return [...words.matchAll(LIST)]
    .filter(({ index }) => !OTHER_LIST.test(words.slice(Math.max(0, index - 15), index).replace(/clock.*/i, '')))
    .map(([, numbers = '']) => numbers.split(/\D+/).map(Number));
}

/** The first send or receive verb decides, so "receives what was sent" is a receive. */
function deedOf(words: string): LogEventKind | undefined {
  const verbs = [...words.matchAll(EVENT_VERBS)].map(({ groups = {} }) => groups);
  const verb = verbs.find(({ local }) => local === undefined);
  if (verb === undefined) return verbs.length > 0 ? 'local' : undefined;
  return (verb.send ?? verb.sent) ? 'send' : 'receive';
}

/** The process that wrote the line: the first name that is not the other end of the message. */
function writerOf(words: string): string | undefined {
  const deed = deedOf(words);
  const names = [...words.matchAll(NAME)];
  const otherEnd = deed === 'receive' ? /\bfrom\W{0,3}$|<-+ ?$/i : /\bto\W{0,3}$|-> ?$/i;
  const own = names.filter(({ index }) => !otherEnd.test(words.slice(Math.max(0, index - 9), index)));
  // In "P0 -> P1 received", the writer is the second name.
  const isRoute =
    deed === 'receive' && /^ ?(?:-+>|→)/.test(words.slice((own[0]?.index ?? 0) + (own[0]?.[0].length ?? 0)));
  return own[isRoute ? 1 : 0]?.[0].replace(/[\s:=#[(]+/g, ' ');
}
