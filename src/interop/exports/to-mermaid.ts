/** A window of a run as a Mermaid sequence diagram. Sequence diagrams know order, not time: messages stand where they end. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import type { Json, TrueTime } from '../../core/sim/scenario.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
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
}

/** Messages that end between `from` and `to` (µs), roles that change, crashes; or a sentence where they are too many. */
export function toMermaid(trace: Trace, protocol: Words, from: TrueTime, to: TrueTime): Result<string, string> {
  const lines = ['sequenceDiagram', ...trace.lanes.map((name) => `    participant ${declaration(name)}`)];
  let messages = 0;
  for (let id = trace.countAt(from - 1); id < trace.countAt(to); id += 1) {
    const event = trace.event(id);
    const process = idOf(event.process ?? '');
    switch (event.kind) {
      case 'receive':
        messages += 1;
        lines.push(`    ${idOf(event.from)}->>${process}: ${plain(protocol.caption(event.type, event.payload))}`);
        break;
      case 'lost': {
        const send = trace.event(trace.cause(id));
        if (send.kind !== 'send') break;
        messages += 1;
        lines.push(
          `    ${idOf(send.process ?? '')}-x${idOf(send.to)}: ${plain(protocol.caption(send.type, send.payload))} (${event.reason})`,
        );
        break;
      }
      case 'step': {
        if (event.name !== 'role') break;
        const { role, ...rest } = event.detail;
        // Code may have a term and no role.
        const title =
          role === undefined ? [] : [protocol.roles.find((one) => one.id === role)?.title ?? valueText(role)];
        const numbers = Object.entries(rest).map(([name, value]) => `${name} ${valueText(value)}`);
        lines.push(`    Note over ${process}: ${plain([...title, ...numbers].join(', '))}`);
        break;
      }
      case 'crash':
      case 'restart':
      case 'pause':
      case 'resume':
        lines.push(`    Note over ${process}: ${'wiped' in event ? 'restart with an empty disk' : event.kind}`);
        break;
      default:
        break;
    }
    if (messages > MAX_MESSAGES) return fail(`more than ${MAX_MESSAGES} messages are in view: zoom in until fewer are`);
  }
  return ok(`${lines.join('\n')}\n`);
}

/** No name of a process has an underscore, so no two get the same id. */
function idOf(name: string): string {
  return KEYWORDS.has(name.toLowerCase()) ? `${name}_` : name;
}

function declaration(name: string): string {
  return idOf(name) === name ? name : `${idOf(name)} as ${name}`;
}

/**
 * On one line, with Mermaid's entity codes for what it would take for its own: separators, comments, directives, HTML
 * and formulas. Older versions refuse an empty text.
 */
function plain(text: string): string {
  const line = text.replace(/[\s\p{Cc}]+/gu, ' ').trim();
  return line.replace(/[#;:<&]|%(?=%)|(?<=%)%|\$(?=\$)/g, (character) => `#${character.charCodeAt(0)};`) || '#32;';
}
