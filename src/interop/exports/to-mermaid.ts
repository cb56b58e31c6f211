/** A window of a run as a Mermaid sequence diagram. Sequence diagrams know order, not time: messages stand where they end. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import type { Json, Scenario, TrueTime } from '../../core/model/scenario.ts';
import { stampOf } from '../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import { strokeLine, strokeWords } from '../../core/sim/strokes/stroke-lines.ts';
import { valueText } from './value-text.ts';

/** More than this cannot be read, and few renderers draw it. */
export const MAX_MESSAGES = 200;

/** Words of Mermaid's grammar for sequence diagrams, in any case: no participant can have one as its id. */
const KEYWORDS: ReadonlySet<string> = new Set(
  `accdescr acctitle activate actor alt and as autonumber box break create critical deactivate destroy details else end
  left link links loop note off opt option over par participant properties rect right sequencediagram title`.split(
    /\s+/,
  ),
);

interface Words {
  caption(type: string, payload: Json): string;
  readonly roles: readonly { readonly id: string; readonly title: string }[];
  readonly logicalClock?: string | undefined;
}

/** What an author has written: names, and the words of a sheet. */
type Authored = Pick<Scenario, 'faults' | 'names'>;

/** The line for the event `id`. An arrow also has the id of its `send`. */
interface Row {
  readonly id: number;
  readonly text: string;
  readonly send?: number;
}

/** Messages that end between `from` and `to` (µs), roles that change, crashes; or a sentence where they are too many. */
export function toMermaid(
  trace: Trace,
  protocol: Words,
  from: TrueTime,
  to: TrueTime,
  scenario: Authored = { faults: [] },
): Result<string, string> {
  const rows: Row[] = [];
  let messages = 0;
  for (let id = trace.countAt(from - 1); id < trace.countAt(to); id += 1) {
    const row = rowOf(trace, protocol, scenario, id);
    if (row !== undefined) rows.push(row);
    if (row?.send !== undefined) messages += 1;
    if (messages > MAX_MESSAGES) return fail(`more than ${MAX_MESSAGES} messages are in view: zoom in until fewer are`);
  }
  const lines = [
    ...trace.lanes.map((name) => `participant ${declaration(name, scenario.names?.[name])}`),
    ...withDepartures(trace, rows),
  ];
  return ok(`${['sequenceDiagram', ...lines].join('\n    ')}\n`);
}

function rowOf(trace: Trace, protocol: Words, scenario: Authored, id: number): Row | undefined {
  const event = trace.event(id);
  const process = idOf(event.process ?? '');
  const words = strokeWords({ trace, scenario }, id);
  const line = strokeLine({ trace, scenario }, id)?.dashed ? '--' : '-';
  // The arrows of a clock's broadcast leave from one event.
  const startOf = (send: number) => (protocol.logicalClock ? stampOf(trace, send) : undefined) ?? send;
  switch (event.kind) {
    case 'receive': {
      const text = `${idOf(event.from)}${line}>>${process}: ${plain(words ?? protocol.caption(event.type, event.payload))}`;
      return { id, text, send: startOf(trace.cause(id)) };
    }
    case 'lost': {
      const send = trace.event(trace.cause(id));
      if (send.kind !== 'send') return undefined;
      const said = words ? plain(words) : `${plain(protocol.caption(send.type, send.payload))} (${event.reason})`;
      return { id, text: `${idOf(send.process ?? '')}${line}x${idOf(send.to)}: ${said}`, send: startOf(send.id) };
    }
    case 'step': {
      if (protocol.logicalClock && event.detail.of === 'local')
        return { id, text: `${process}->>${process}: ${plain(words ?? 'local step')}` };
      if (event.name !== 'role') return undefined;
      const { role, ...rest } = event.detail;
      // Code may have a term and no role.
      const title = role === undefined ? [] : [protocol.roles.find((one) => one.id === role)?.title ?? valueText(role)];
      const numbers = Object.entries(rest).map(([name, value]) => `${name} ${valueText(value)}`);
      return { id, text: `Note over ${process}: ${plain([...title, ...numbers].join(', '))}` };
    }
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return { id, text: `Note over ${process}: ${'wiped' in event ? 'restart with an empty disk' : event.kind}` };
    default:
      return undefined;
  }
}

/** The rows' lines, with the comments by which `readMermaid` puts a send back in its place. */
function withDepartures(trace: Trace, rows: readonly Row[]): readonly string[] {
  const sends = displacedSends(trace, rows);
  const departures = sends.map((id, index): Row => ({ id, text: `%% m${index + 1} is sent here` }));
  return [...departures, ...rows]
    .sort((a, b) => a.id - b.id)
    .flatMap(({ text, send }) =>
      send !== undefined && sends.includes(send) ? [`%% m${sends.indexOf(send) + 1} ends here`, text] : [text],
    );
}

/** The sends that cannot stand at their arrow, in order: the sender's next event is written before it, or there are copies. */
function displacedSends(trace: Trace, rows: readonly Row[]): readonly number[] {
  const endsOf = new Map<number, readonly number[]>();
  for (const { id, send } of rows) if (send !== undefined) endsOf.set(send, [...(endsOf.get(send) ?? []), id]);
  // A loss is no event of a process.
  const events = [...endsOf.keys(), ...rows.map(({ id }) => id).filter((id) => trace.kind(id) !== 'lost')];
  const nextPlaceOfLane = new Map<number, number>();
  const displaced: number[] = [];
  for (const id of events.sort((a, b) => b - a)) {
    const [place = id, ...copies] = endsOf.get(id) ?? [];
    // Without its comments, a message to the sender itself would read as one local event.
    const isToItself = place !== id && trace.from(place) === trace.to(place);
    const isDisplaced = isToItself || copies.length > 0 || place > (nextPlaceOfLane.get(trace.lane(id)) ?? place);
    if (isDisplaced) displaced.push(id);
    nextPlaceOfLane.set(trace.lane(id), isDisplaced ? id : place);
  }
  return displaced.reverse();
}

/** No name of a process has an underscore, so no two get the same id. */
function idOf(name: string): string {
  return KEYWORDS.has(name.toLowerCase()) ? `${name}_` : name;
}

function declaration(name: string, shown = name): string {
  return idOf(name) === shown ? name : `${idOf(name)} as ${plain(shown)}`;
}

/**
 * On one line, with Mermaid's entity codes for what it would take for its own: separators, comments, directives, HTML
 * and formulas. Older versions refuse an empty text.
 */
function plain(text: string): string {
  const line = text.replace(/[\s\p{Cc}]+/gu, ' ').trim();
  return line.replace(/[#;:<&]|%(?=%)|(?<=%)%|\$(?=\$)/g, (character) => `#${character.charCodeAt(0)};`) || '#32;';
}
