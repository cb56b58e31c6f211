/** Turns the markup of a label into plain text. */

/** Only known tags go, so that `List<T>` and `<prepare, n>` stay. */
const TAG =
  /<\/?(?:strong|em|small|big|sub|sup|strike|del|center|tt|plain|font|span)>|<(?:font|span|div|a|p|img) [\w-]+ ?=[^<>]*>|<(?:color|size|back|font|img|[usw]):[^<>]*>|<(?:color|size|back) #?\w+>|<\/(?:color|size|back|div|code|math|latex|[abipusw])>/gi;
/** These are also the names of types and values, as in `Set<U>`. */
const DOUBTFUL_TAGS = ['b', 'i', 'u', 's', 'w', 'p', 'div', 'code', 'math', 'latex'];
const CREOLE_PAIRS = [
  /\*\*(.{1,500}?)\*\*/g,
  /""(.{1,500}?)""/g,
  /(?<!:)\/\/(.{1,500}?)(?<!:)\/\//g,
  /__(.{1,500}?)__/g,
  /~~(.{1,500}?)~~/g,
  /--([^\s>-].{0,500}?)(?<! )--/g,
];
const ENTITIES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    amp: '&',
    lt: '<',
    gt: '>',
    quot: '"',
    apos: "'",
    nbsp: ' ',
    ensp: ' ',
    emsp: ' ',
    num: '#',
    semi: ';',
    colon: ':',
    larr: '←',
    rarr: '→',
    le: '≤',
    ge: '≥',
    ne: '≠',
    times: '×',
    infin: '∞',
    hellip: '…',
    ndash: '–',
    mdash: '—',
    hearts: '♥',
    check: '✓',
  }),
);

export function mermaidWords(written: string): string {
  const text = withoutTags(written.replace(/^ ?:?(?:no)?wrap:/, ''));
  return tidy(text.replace(/(?:&#?|#)(\w+);/g, (whole, name: string) => characterOf(name) ?? whole));
}

export function plantUmlWords(written: string): string {
  const broken = written
    .replace(/\\([\\nlrt])/g, (_, letter: string) => (letter === '\\' ? letter : letter === 't' ? ' ' : '\n'))
    .replace(/%(?:newline|n)\(\)/g, '\n')
    // An escaped sign waits as an entity until the markup is gone.
    .replace(/(?<!~)~([*"/_<[#=-])/g, (_, sign: string) => `&#${sign.charCodeAt(0)};`);
  const text = CREOLE_PAIRS.reduce((rest, pair) => rest.replace(pair, '$1'), withoutTags(withoutLinks(broken)))
    .replace(/<[$&][\w-]+(?:[{*,][^<>]*)?>|<#\w+>|^ ?={1,4}(?![=>])|^[-=_]{4,}$/gm, '')
    .replace(/<U\+([\da-f]{4,6})>/gi, '&#x$1;');
  return tidy(text.replace(/&#?(\w+);/g, (whole, name: string) => characterOf(name) ?? whole));
}

/** `[[address{tooltip} label]]` shows its label, or else its address. */
function withoutLinks(text: string): string {
  return text.replace(
    /\[\[([^\s[\]{]*)(?:\{[^{}]*\})?(?: ([^[\]]*))?\]\]/g,
    (_, address: string, label?: string) => label ?? address,
  );
}

function withoutTags(text: string): string {
  if (!text.includes('<')) return text;
  const closed = DOUBTFUL_TAGS.filter((name) => text.toLowerCase().includes(`</${name}>`));
  return text
    .replace(/<\/?br ?\/?>/gi, '\n')
    .replace(/<(\w+)>/g, (tag, name: string) => (closed.includes(name.toLowerCase()) ? '' : tag))
    .replace(/(?<!\w)<[biu]>(?= ?\S)/g, '')
    .replace(TAG, '');
}

function characterOf(entity: string): string | undefined {
  if (!/^(?:\d+|x[\da-f]+)$/i.test(entity)) return ENTITIES.get(entity);
  const code = Number(`0${entity}`);
  if (code > 0x10ffff) return undefined;
  const character = String.fromCodePoint(code);
  return /(?!\s)[\p{Cc}\p{Cs}]/u.test(character) ? undefined : character;
}

function tidy(text: string): string {
  return text
    .replace(/[^\S\n]+/g, ' ')
    .replace(/ ?\n ?/g, '\n')
    .trim();
}
