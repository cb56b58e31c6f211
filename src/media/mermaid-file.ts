/** A span of a run as a Mermaid sequence diagram, with the words of its author's marks. */

import type { Result } from '../core/base/result.ts';
import { isRemark, listedIn } from '../core/model/mark.ts';
import type { Simulation } from '../core/sim/engine/handle.ts';
import { localLine, strokeLine } from '../core/sim/strokes/stroke-lines.ts';
import { type Look, type Remark, toMermaid } from '../interop/exports/to-mermaid.ts';
import {
  asWritten,
  authored,
  diagramWords,
  isLaneLabel,
  isOnArrow,
  isOnDot,
  type Words,
} from '../story/marks/diagram-labels.ts';
import { type PlacedMark, placedMarks, remarkTimes } from '../story/marks/placed-marks.ts';
import { withLabels } from '../story/message-labels.ts';
import { writtenTitle } from '../story/title.ts';
import type { TimeSpan } from '../story/view/time-span.ts';

export function mermaidFile(run: Simulation, { from, to }: TimeSpan): Result<string, string> {
  const { trace, protocol, scenario } = run;
  const lookOf = ({ name, style = [] }: ReturnType<typeof authored>): Look => ({ words: name && textOf(name), style });
  return toMermaid(trace, withLabels(protocol, scenario), Math.floor(from), Math.ceil(to), {
    title: diagramWords(run).includes('title') ? writtenTitle(run) : undefined,
    remarks: placedMarks(run).flatMap((mark) => remarkOf(run, mark) ?? []),
    nameOf: (id) => lookOf(authored(run, (mark) => isLaneLabel(mark, id))).words ?? scenario.names?.[id],
    lookOf: (event) =>
      lookOf(
        trace.kind(event) === 'send'
          ? authored(run, (mark) => isOnArrow(mark, event), strokeLine(run, event))
          : authored(run, (mark) => isOnDot(run, mark, [event]), localLine(run, event)),
      ),
  });
}

function remarkOf(run: Simulation, mark: PlacedMark): Remark | undefined {
  const { kind, written, text, at, on } = mark;
  if (isRemark(mark)) {
    const [from, to] = remarkTimes(written);
    return { isFrame: kind === 'frame', from, to, over: listedIn(written.on), words: textOf(asWritten(run, text)) };
  }
  if (kind !== 'note' || !mark.isOwn) return undefined;
  const process = typeof on === 'number' ? run.trace.lanes[run.trace.lane(on)] : on;
  return { isFrame: false, from: at, to: at, over: listedIn(process), words: text };
}

function textOf({ text, lines }: Words): string {
  return lines?.map((line) => line.text).join('\n') ?? text;
}
