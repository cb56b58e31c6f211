/** PlantUML's diagrams do not name their type: it follows from the commands that they use. */
import type { Line } from '../line.ts';
import { plantUmlArrow } from './arrow.ts';
import { commandsOf } from './commands.ts';

export const PARTICIPANT_KINDS = 'participant|actor|boundary|control|entity|database|collections|queue';
const DECLARATION = new RegExp(`^(?:${PARTICIPANT_KINDS}) `, 'i');
const ONLY_IN_SEQUENCES = /^(?:participant |activate |autonumber\b|[hr]?note over )/i;
const KEYWORD =
  /^(?:(?:alt|else|opt|loop|par|break|critical|group|end|box|[hr]?note|ref|title|(?:de|auto)?activate|create|destroy|return|autonumber|skinparam|hide|@enduml)\b|==.*==$|\.\.\.|\|\||![a-z$])/i;

/** A log's time, address or level. */
const LOG_WORD = /^(?:[\d@.]|(?:trace|debug|info|warn|warning|error|fatal)$)/i;

const OTHER_TYPES: readonly (readonly [RegExp, string])[] = [
  [/^@startmindmap/i, 'mind map'],
  [/^@startgantt/i, 'Gantt chart'],
  [/^@start(?!uml)/i, 'diagram of another type'],
  [/^(?:robust|concise|binary|clock) /i, 'timing diagram'],
  [/^(?:abstract|class|enum) |^\w+ "[^"]*" ?[<*o]?[-.]/i, 'class diagram'],
  [/^state |^\[\*\]|> ?\[\*\]/i, 'state diagram'],
  [/^(?:start$|stop$|:.*;$|if ?\(|while ?\(|\(\*)/i, 'activity diagram'],
  [/^usecase |^\([^()]+\)|^[^:]*> ?\([^()]+\)/i, 'use case diagram'],
  [/^(?:object|map) /i, 'object diagram'],
  [/^component |^\[[\p{L}][^[\]]*\]|^[^:]*> ?\[[^[\]]+\]/iu, 'component diagram'],
  [/^(?:node|cloud|artifact|storage|agent) /i, 'deployment diagram'],
  [
    /^(?:(?:package|namespace|rectangle|interface|folder|frame|card|file|digraph) |(?:left to right|top to bottom) direction|(?:entity|database) .*\{$)/i,
    'diagram of another type',
  ],
  [/^[\w"]+ ?(?:<\|[-.]|[*o]--|<?\.\.|-+(?:\|>|\*)|-- |-+(?:up|down|left|right|[udlr])-)/i, 'diagram of another type'],
];

/** undefined: it has no commands. */
export function plantUmlType(lines: readonly Line[]): string | undefined {
  const commands = commandsOf(lines)
    // A constant may stand for a name.
    .map(({ text }) => text.replaceAll('$', ''))
    .filter((text) => !/^.(?:start|end)uml/i.test(text));
  if (commands.length === 0) return undefined;
  const rest = commands.filter((text) => plantUmlArrow(text) === undefined);
  if (rest.some((text) => ONLY_IN_SEQUENCES.test(text))) return 'sequence diagram';
  const telling = rest.filter((text) => !KEYWORD.test(text));
  const other = OTHER_TYPES.find(([pattern]) => telling.some((text) => pattern.test(text)));
  if (other !== undefined) return other[1];
  if (rest.length < commands.length || rest.some((text) => DECLARATION.test(text) || text.includes('->')))
    return 'sequence diagram';
  return rest.some((text) => /^!(?!theme|pragma)/.test(text))
    ? 'diagram made of macros or included files'
    : 'diagram without messages';
}

/**
 * Whether a text without `@startuml` is a diagram all the same. Every line must be a command, and one a labelled arrow.
 */
export function isBareSequence(lines: readonly Line[]): boolean {
  let hasMessage = false;
  for (const { text, missing } of commandsOf(lines)) {
    const arrow = plantUmlArrow(text);
    if (arrow === undefined) {
      if (missing !== undefined || !(KEYWORD.test(text) || DECLARATION.test(text))) return false;
    } else if ([arrow.left, arrow.right].some((name) => LOG_WORD.test(name?.id ?? ''))) return false;
    else hasMessage ||= arrow.left !== undefined && arrow.right !== undefined && arrow.label !== '';
  }
  return hasMessage;
}
