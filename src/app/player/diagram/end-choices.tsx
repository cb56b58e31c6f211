/** Chooses the other event at which a bar, a frame or an author's arrow ends, for those who do not drag. */

import * as strings from '#strings/diagram.ts';
import type { Dot } from '../../../draw/diagram/space-time/content.ts';
import { barBetween } from '../../../store/bars.ts';
import { isBarFrom } from '../../../story/marks/diagram-labels.ts';
import { handlesOf } from '../../../views/diagram/parts.ts';
import { Select } from '../../../views/ui/select.tsx';
import { closePopover } from '../../document/session/ui.ts';
import { addTo, replaceMarks } from './diagram-edits.ts';
import { useDiagram } from './use-diagram.ts';

export function EndChoices({ index }: { readonly index: number }) {
  const { run, layout } = useDiagram();
  const dot = layout?.dots[index];
  if (layout === undefined || dot === undefined) return null;
  const others = handlesOf(layout).filter((one) => one.of === 'dot' && one.index !== index);
  const later = others.filter((one) => one.index > index);
  const ofLane = later.filter((one) => layout.dots[one.index]?.lane === dot.lane);
  const endBar = (end: Dot | undefined) =>
    replaceMarks(
      (mark) => isBarFrom(mark, dot.events ?? []),
      end !== undefined && barBetween(run, dot.event, end.event),
    );
  const add = (value: string) => {
    const [of, to] = value.split(' ');
    closePopover();
    addTo(layout, { of: of === 'frame' ? 'frame' : 'pointer', from: index, to: Number(to) });
  };
  const options = (of: string, ends: typeof others) =>
    ends.map((one) => ({ id: `${of} ${one.index}`, title: one.name }));
  const additions = [
    { id: '', title: strings.addFromHere },
    { title: strings.pointerTo, choices: options('pointer', others) },
    { title: strings.frameUntil, choices: options('frame', later) },
  ];
  return (
    <>
      {ofLane.length > 0 && (
        <Select
          aria-label={strings.bar}
          value={dot.barTo ?? -1}
          choices={[
            { id: -1, title: strings.noBar },
            ...ofLane.map(({ index: id, name }) => ({ id, title: strings.barTo(name) })),
          ]}
          onChoose={(end) => endBar(layout.dots[end])}
        />
      )}
      {others.length > 0 && <Select aria-label={strings.addFromHere} value="" choices={additions} onChoose={add} />}
    </>
  );
}
