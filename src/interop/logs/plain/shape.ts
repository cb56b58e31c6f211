/** Tells programs apart by how their lines begin. */
import { guessRules } from './guess.ts';
import { type Line, textOf } from './line.ts';
import type { LogFile } from './plain-log.ts';
import { sampleOf, tally } from './sample.ts';

/** Equal for two logs of one program, as a rule. */
export function shapeOf(files: readonly LogFile[]): string {
  const lines = files.slice(0, 5).flatMap(({ text }) => sampleOf(text, 300));
  const headerOf = (line: Line) => textOf(line, { from: line.body, to: line.message.from }).replace(/[\w./]+/g, 'a');
  return JSON.stringify([tally(lines.map(headerOf))[0]?.[0], guessRules([lines])[0]]);
}
