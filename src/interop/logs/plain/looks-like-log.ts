/** Tells a log by its first lines. It imports nothing, as every dropped file is asked. */

const MAX_LINES = 200;
const MAX_COLUMNS = 400;

/** How a program begins a line, and a person does not. */
const SIGNS = [
  /^(?:\S+\s+){0,3}\S*\d:\d\d:\d\d/,
  /^(?:\S+\s+){0,2}\W?(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR)\b/,
  /^\{.*"@?(?:msg|message|log|level|MESSAGE)":|\b(?:level|msg)=/,
  /^[\w.-]+ +\| |^\[pod\/|^Test \(\w+\):|^=== RUN/,
  // A process or a tick: "1 ", "[1]", "S1", "Server 1".
  /^(?:\[[^\]]*\] ?)?[[({]? ?(?:\p{L}+[ :=[(-]{0,4})?\d+(?:\.\d+)?(?:[\]}:, ]|\p{Lo})/u,
];
const SCENARIO = /^@|^(?:title|when) ["“]|^[a-z-]+ (?:\S+=\S+ )*(?:processes|clients|seed)=/;

export function looksLikeLog(head: string): boolean {
  const lines = head
    .split(/[\r\n]+/, MAX_LINES)
    .map((line) =>
      line
        .slice(0, MAX_COLUMNS)
        .replace(/\p{Cc}\[[\d;]*m/gu, '')
        .trim(),
    )
    .filter((line) => line !== '' && !/^(?:#|at )/.test(line));
  if (lines.some((line) => SCENARIO.test(line))) return false;
  const signed = lines.filter((line) => SIGNS.some((sign) => sign.test(line))).length;
  return signed >= 2 && signed >= lines.length / 2;
}
