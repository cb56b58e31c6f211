/** What the menu of a diagram's lane, event, message, frame or own arrow offers. */

import * as strings from '#strings/diagram.ts';
import { addEvent, deleteSelected } from '#strings/sheet.ts';
import { clamp, type Point } from '../../../core/base/geometry.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { Mark } from '../../../core/model/mark.ts';
import { DIAGRAM_STYLES } from '../../../core/model/mark.ts';
import type { Fault, ProcessId } from '../../../core/model/scenario.ts';
import { faultsOnSend } from '../../../core/model/trace/fault-hits.ts';
import { MAX_MARK_LENGTHS, MAX_PROCESS_NAME_LENGTH, MAX_WORDS_LENGTH } from '../../../core/scenario/limits.ts';
import { localLine, type StrokeLine, strokeLine } from '../../../core/sim/strokes/stroke-lines.ts';
import type { Arrow, Dot, Words } from '../../../draw/diagram/space-time/content.ts';
import { STYLE_HUES } from '../../../draw/diagram/space-time/content.ts';
import { renameProcess } from '../../../store/name-edits.ts';
import { isLaneLabel, isOnArrow, isOnDot } from '../../../story/marks/diagram-labels.ts';
import type { PlacedMark } from '../../../story/marks/placed-marks.ts';
import { placedMarks } from '../../../story/marks/placed-marks.ts';
import type { DiagramPart } from '../../../views/diagram/parts.ts';
import { addedTo, type Sheet, sentTo, strokesAt } from '../../../views/diagram/sheet-edits.ts';
import { session } from '../../document/session/session.ts';
import type { Check } from '../marks/check-list.tsx';
import { add, dropFault } from '../offers/fault-actions.ts';
import { cutChecks, keepCuts } from './cut-edits.ts';
import { changeLine, drawOn, markAt, markOn, replaceMarks, setLanes } from './diagram-edits.ts';
import type { ShownDiagram } from './use-diagram.ts';

export interface PartMenu {
  readonly words: Words | undefined;
  readonly maxLength: number;
  save(text: string): void;
  readonly isShifted?: boolean;
  /** undefined: the lab places the label again. */
  shift?(by: Point | undefined): void;
  readonly styles: readonly Check[];
  /** Each closes the menu. */
  readonly actions: readonly Action[];
  /** Deletes what the author has drawn. */
  readonly erase?: (() => void) | undefined;
}

export interface Action {
  readonly title: string;
  readonly press: () => void;
}

const MAX_SHIFT = 999;
const STYLE_TITLES = {
  dashed: strings.dashed,
  grey: strings.grey,
  red: strings.red,
  blue: strings.blue,
  green: strings.green,
  purple: strings.purple,
};

/** undefined: an edit has removed the part. */
export function partMenu(diagram: ShownDiagram, { of, index }: DiagramPart): PartMenu | undefined {
  const { layout, choices } = diagram;
  const [process, dot, arrow] = [choices.lanes[index], layout?.dots[index], layout?.arrows[index]];
  if (of === 'frame' || of === 'pointer') return markMenu(layout?.[of === 'frame' ? 'remarks' : 'pointers'][index]);
  if (of === 'lane') return process === undefined ? undefined : laneMenu(diagram, process, index);
  return of === 'dot' ? dot && dotMenu(diagram, dot, index) : arrow && arrowMenu(diagram, arrow);
}

function markMenu(part: { readonly words: Words; readonly mark?: Mark } | undefined): PartMenu | undefined {
  if (part?.mark === undefined) return undefined;
  const { text: _, ...bare } = part.mark;
  const isIt = ({ written }: PlacedMark) => isSame(written, part.mark);
  return {
    words: part.words,
    maxLength: bare.kind === 'arrow' ? MAX_MARK_LENGTHS.arrow : MAX_WORDS_LENGTH,
    save: (text) => replaceMarks(isIt, text === '' ? bare : { ...bare, text }),
    styles: [],
    actions: [],
    erase: () => replaceMarks(isIt),
  };
}

function laneMenu(
  { run, layout, sheet, choices: { lanes } }: ShownDiagram,
  process: ProcessId,
  lane: number,
): PartMenu {
  const label = placedMarks(run).findLast((mark) => isLaneLabel(mark, process))?.written;
  const others = lanes.filter((id) => id !== process);
  const move = (title: string, place: number) =>
    lanes[place] ? { title, press: () => setLanes(others.toSpliced(place, 0, process)) } : [];
  return {
    words: layout?.content.lanes[lane],
    maxLength: label ? MAX_MARK_LENGTHS.label : MAX_PROCESS_NAME_LENGTH,
    styles: [],
    save: (text) =>
      label
        ? replaceMarks(({ written }) => isSame(written, label), text !== '' && { ...label, text })
        : renameProcess(session, process, text, strings.change),
    actions: [
      move(layout?.isUpright ? strings.moveLeft : strings.moveUp, lane - 1),
      move(layout?.isUpright ? strings.moveRight : strings.moveDown, lane + 1),
      others.length > 0 ? { title: strings.hide, press: () => setLanes(others) } : [],
      sheet ? { title: addEvent, press: () => drawOn(sheet, addedTo(sheet, lane)) } : [],
    ].flat(),
  };
}

function dotMenu(diagram: ShownDiagram, dot: Dot, index: number): PartMenu {
  const { run, sheet, layout, choices } = diagram;
  const { trace } = run;
  const event = dot.events?.find((id) => trace.kind(id) !== 'send') ?? dot.event;
  const bound = (title: string, kind: 'from' | 'until') => ({
    title,
    press: () => replaceMarks((one) => one.kind === kind, markAt(kind, event)),
  });
  const erased = sheet ? strokesAt(sheet, dot).map(({ fault }) => fault) : [];
  const sends = sheet?.layout.content.lanes.map(({ text }, lane) => ({
    title: lane === dot.lane ? strings.sendToItself : strings.sendTo(text),
    press: () => drawOn(sheet, sentTo(sheet, dot, lane)),
  }));
  const isOnIt = (mark: PlacedMark) => isOnDot(run, mark, dot.events ?? []);
  const labelled = labelling(dot, isOnIt, markOn('label', dot, run), localLine(run, event));
  return {
    ...labelled,
    styles: [...(layout ? cutChecks({ layout, choices }, index) : []), ...labelled.styles],
    actions: [
      ...(sends ?? []),
      bound(strings.startHere, 'from'),
      bound(strings.endHere, 'until'),
      ...crash(diagram, dot),
    ],
    erase: deletion(sheet, erased),
  };
}

function arrowMenu(diagram: ShownDiagram, arrow: Arrow): PartMenu {
  const { run, sheet } = diagram;
  const { send } = arrow;
  const erased = sheet?.strokes.filter((one) => one.send === send).map(({ fault }) => fault) ?? [];
  return {
    ...labelling(arrow, (mark) => isOnArrow(mark, send), markAt('label', send, run), strokeLine(run, send)),
    actions: [
      ...loss(diagram, arrow),
      ...(erased.length > 0
        ? []
        : [{ title: strings.hide, press: () => replaceMarks(() => false, markAt('omit', send)) }]),
    ],
    erase: deletion(sheet, erased),
  };
}

/** An empty label also hides the lab's own words. What the `line` of a sheet says is changed there. */
function labelling(
  part: Dot | Arrow,
  isOnIt: (mark: PlacedMark) => boolean,
  label: Mark,
  line: StrokeLine | undefined,
): Omit<PartMenu, 'actions'> {
  const { words, shift, style = [] } = part;
  const check = (id: keyof typeof STYLE_TITLES): Check => ({
    id,
    title: STYLE_TITLES[id],
    isOn: style.includes(id),
    set(isOn) {
      if (id === 'dashed' && line?.dashed) return changeLine(line, ({ dashed: _, ...solid }) => solid);
      // A colour replaces any other.
      const kept = style.filter((word) =>
        id === 'dashed' ? word !== id : !Object.hasOwn(STYLE_HUES, word) && !(word === 'dashed' && line?.dashed),
      );
      const text = (isOn ? [...kept, id] : kept).join(' ');
      replaceMarks((mark) => mark.kind === 'style' && isOnIt(mark), text !== '' && { ...label, kind: 'style', text });
    },
  });
  return {
    isShifted: shift !== undefined,
    shift(by) {
      const text = by && [by.x, by.y].map((one) => clamp(Math.round(one), -MAX_SHIFT, MAX_SHIFT)).join();
      replaceMarks(
        (mark) => mark.kind === 'shift' && isOnIt(mark),
        text !== undefined && { ...label, kind: 'shift', text },
      );
    },
    styles: DIAGRAM_STYLES.filter((id) => id !== 'cross' && id !== 'cut')
      .filter((id) => id !== 'dashed' || 'send' in part)
      .map(check),
    words,
    maxLength: line?.label ? MAX_WORDS_LENGTH : MAX_MARK_LENGTHS.label,
    save: (text) =>
      line?.label
        ? changeLine(line, ({ label: _, ...bare }) => (text === '' ? bare : { ...bare, label: text }))
        : replaceMarks((mark) => mark.kind === 'label' && isOnIt(mark), text === '' ? label : { ...label, text }),
  };
}

function deletion(sheet: Sheet | undefined, erased: readonly number[]): PartMenu['erase'] {
  return sheet && erased.length > 0 ? () => drawOn(sheet, { erased }) : undefined;
}

/** Only a loss by `drop` can be taken back here. */
function loss(diagram: ShownDiagram, { send, ending }: Arrow): readonly Action[] {
  const { trace, scenario } = diagram.run;
  const drop = faultsOnSend(trace, scenario, send).find(({ kind }) => kind === 'drop');
  if (drop) return [{ title: strings.deliver, press: () => dropFault(scenario.faults.indexOf(drop)) }];
  if (ending === 'lost' || trace.from(send) === trace.to(send) || session.getState().recording) return [];
  return [
    {
      title: strings.lost,
      press: () => addFault(diagram, { kind: 'drop', message: trace.address(send), at: trace.at(send) }),
    },
  ];
}

/** A local event of a sheet turns into the crash. Any other event is followed by it. */
function crash(diagram: ShownDiagram, dot: Dot): readonly Action[] {
  const { run, sheet, choices } = diagram;
  const { trace } = run;
  const process = choices.lanes[dot.lane];
  const cause = trace.cause(dot.event);
  if (process === undefined || session.getState().recording) return [];
  if (dot.isCrash)
    return cause >= 0 && trace.kind(cause) === 'fault'
      ? [{ title: deleteSelected, press: () => dropFault(trace.subject(cause)) }]
      : [];
  const local = sheet && strokesAt(sheet, dot).find(({ to }) => to === undefined);
  const press = () => {
    if (local) drawOn(sheet, { erased: [local.fault] });
    addFault(diagram, { kind: 'crash', process, at: local ? dot.at : dot.at + 1 });
  };
  return [{ title: strings.crashHere, press }];
}

function addFault({ layout, choices }: ShownDiagram, fault: Fault): void {
  if (layout) keepCuts({ layout, choices });
  add(fault);
}
