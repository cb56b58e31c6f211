/** What a refused fault or request may mean. These are guesses: `hints.ts` offers one only if it parses. */
import { FAULT_KINDS } from '../json/json-schema.ts';
import { ORDINAL } from '../repair/repair-staged.ts';
import { DURATIONS } from '../repair/repair-value.ts';

type Rewrite = readonly [pattern: RegExp, replacement: string];

/** Each costs a parse. */
const MAX_CANDIDATES = 16;

const WHEN = '(?:(?:right |just )?after|whenever|when|if|once|upon|as soon as)';
const ACTION = String.raw`(?:${FAULT_KINDS.join('|')}|C\d+)\b`;
const HITS = `(?<=\\b(?:drop|delay|duplicate) (?:${ORDINAL} )?)`;
/** The repair of a partition has put commas between its words. */
const UNTIL = '[ ,](?:until|till)[ =,]';
const rewrite = (pattern: string, replacement: string): Rewrite => [new RegExp(pattern, 'gi'), replacement];

/** Applied in turn, to put the time or the condition first. */
const ORDER: readonly Rewrite[] = [
  rewrite(`^(${ACTION}(?:(?! ${WHEN} ).)*?) (?:at|after|from) (${DURATIONS})(?= for| by|$)`, '@$2 $1'),
  rewrite(`^after (?=${DURATIONS},? ${ACTION})`, '@'),
  rewrite(String.raw`^((?:@\S+ )?${ACTION} (?:the )?(\w+) ${WHEN}) it\b`, '$1 $2'),
  rewrite(
    String.raw`^(?:@\S+ )?(${ACTION}.*?),? (?:${WHEN}|on(?= ["']| send| receive| step))[ =](?!${DURATIONS}(?: |$))(["']?)(?<condition>.+?)\6(?<settings>(?: (?:for|after|by)[ =]\d.*)?)$`,
    'when "$<condition>" $1$<settings>',
  ),
  rewrite(String.raw`^(?:@\S+ )?(?:${WHEN}|on)\b[:=]? ?`, 'when '),
  rewrite(`(?<=^when .*?),? (?:then|do|[-=]>|→)("?) (?=${ACTION}[^"]*$)`, '$1 '),
  rewrite(`^(?=${ACTION})`, '@10ms '),
];

/** Each may or may not be meant. */
const WORDING: readonly Rewrite[] = [
  rewrite(String.raw`^(@\S+)( .*)${UNTIL}(${DURATIONS})$`, '$1..$3$2'),
  rewrite(String.raw`${UNTIL}(["']?)(.+)\1$`, ' ends="$2"'),
  rewrite(String.raw`\b(?:(?:an?|any|one|some|of|the|random|current) )+(\w+?)s?\b(?=[^"]*(?:"[^"]*")?$)`, '$1'),
  rewrite(String.raw`(?<=\b(?:cut|degrade|drop|delay|duplicate) [\w*]+) ?=?> ?(?=[a-z*])`, '->'),
  rewrite(String.raw`(?<=\b(?:cut|degrade) (?:[\w*]+->?)?)(?:all|any|everyone|others|rest)\b`, '*'),
  rewrite(String.raw`\b(?:lose|block|discard) `, 'drop '),
  rewrite(String.raw`\bslow (?:down )?(\w+)(?= for\b|$)`, 'slow $1 by=20ms'),
  rewrite(String.raw`\bkill `, 'crash '),
  rewrite(String.raw`${HITS}(.*?) ?\b(?:type|kind|message)=(\w+)`, '$2 $1'),
  rewrite(String.raw`${HITS}([\w*]+->?[\w*]+) (\w+)(?= |$)`, '$2 $1'),
  rewrite(String.raw`${HITS}(\w+) ([\w*]+) ?->? ?([\w*]+)`, '$1 from $2 to $3'),
  rewrite(`${HITS}(?:one|next|a) `, 'first '),
  rewrite(String.raw`\b(?:length|len|size)\((\w+)\)`, '$1.length'),
  rewrite(String.raw` (?:with|where|and)(?= [\w.]+ ?[=<>!])`, ''),
  rewrite(String.raw`(?:the )?\b(\w+) (send|receive)s (?:an? |the )?(\w+)`, '$2 $3 on $1'),
  rewrite(String.raw`\b(send)ing\b`, '$1'),
  rewrite(String.raw`\breceiving\b`, 'receive'),
  rewrite(String.raw`\b(\w+) (crash|restart|pause|resume)e?s\b`, '$2 on $1'),
  rewrite(String.raw`(?:an? |the )?\b(\w+) (?:is )?elected\b`, 'step role role=$1'),
  rewrite(String.raw`\b(\w+) (?:is|becomes) (?:an? |the )?(\w+)`, '$1.role = $2'),
  rewrite(String.raw`${HITS}(\w+)s\b`, '$1'),
  // Raft §5.2
  rewrite(String.raw`\bheartbeats?\b`, 'AppendEntries entries.length=0'),
  rewrite(String.raw`(?<=\bdelay .*)\bfor(?=[ =])`, 'by'),
  rewrite(String.raw`(?<=\bC\d+ \w+ .*) (?:to|at|on|through)[ =](?=(?:the )?\w+$)`, ' via '),
  rewrite(String.raw`\b(?:others|everyone else)\b`, 'rest'),
  rewrite(String.raw`(?<=\bpartition \S+) from `, '/'),
  rewrite(String.raw`(?<=\bpartition [\w,]+)(?= \w+=|$)`, '/rest'),
  rewrite('(?<=^when ".*= ?)"([^"]*)"', "'$1'"),
  rewrite(`${HITS}'([^']+)'`, '$1'),
];

/** The closest come first. They may still need repairs. */
export function nearMisses(line: string): readonly string[] {
  const ordered = ORDER.reduce((text, one) => text.replace(...one), line);
  const worded = new Set([ordered]);
  for (const one of WORDING)
    for (const text of [...worded]) if (worded.size < MAX_CANDIDATES) worded.add(text.replace(...one));
  return [...worded].map((text) => text.replace(/ (?:from|to) \*/g, '')).filter((text) => text !== line);
}
