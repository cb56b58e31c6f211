/** Names the formats that the lab knows and does not read. */
import * as strings from '#strings/foreign.ts';
import { withoutPasting } from './histories/history-text.ts';
import { plainText } from './plain-text.ts';
import { otherDiagramIn } from './sequences/find-sequences.ts';

/** A file has a format if it shows all of its signs. A log that only mentions the id of a span has none. */
const FORMATS: readonly (readonly [name: string, ...signs: RegExp[]])[] = [
  [strings.spans('OpenTelemetry'), /"(?:resource|scope|instrumentation_?library)_?spans"\s*:/i],
  [strings.spans('OpenTelemetry'), /\bResourceSpans #\d/, /\bTrace ID +:/],
  [strings.spans('OpenTelemetry'), /^[[{]/, /"(?:span)?context"\s*:\s*\{\s*"trace_?id"/i, /"start_?time"\s*:/i],
  [strings.spans('OpenTelemetry'), /^\{/, /^ {2}traceId: '/m, /^ {2}duration: /m],
  [strings.spans('Jaeger'), /^[[{]/, /"spanID"\s*:/, /"operationName"\s*:/],
  [strings.spans('Zipkin'), /^[[{]/, /"traceId"\s*:/, /"(?:localEndpoint|remoteEndpoint|binaryAnnotations)"\s*:/],
  [strings.states('Quint / Apalache (ITF)'), /^\{/, /"vars"\s*:/, /"states"\s*:/],
  [strings.states('Quint'), /^ *\[State 0\]/m],
  [strings.states('TLC'), /^\{/, /"(?:counterexample|action)"\s*:/, /"beginColumn"\s*:/],
];

/** TLC's states may hold vector clocks, and are then a log. */
const TLC =
  /^ *(?:TLC2 Version |@!@!@STARTMSG |(?:State )?\d+: <(?:Initial predicate>|\S+ line \d+, col )|_TEAction \|->)/m;

/** Such as "a file of Zipkin spans". */
export function traceFormatOf(head: string, hasClocks = false): string | undefined {
  const known = FORMATS.find(([, ...signs]) => signs.every((sign) => sign.test(head)))?.[0];
  return known ?? (!hasClocks && TLC.test(head) ? strings.states('TLC') : undefined);
}

/** The sentence for a file of the kind `foreign`. */
export function refusalOf(name: string, text: string): string {
  const format = traceFormatOf(withoutPasting(plainText(text)).trim());
  return format === undefined ? strings.otherDiagram(name, otherDiagramIn(text) ?? '') : strings.notRead(name, format);
}
