/** The menu with the plain diagram's labels, lanes, messages and span. */

import { useMemo } from 'react';
import * as strings from '#strings/diagram.ts';
import { drawYourOwn } from '#strings/sheet.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { needsRows, type Switches } from '../../../draw/diagram/space-time/choices.ts';
import { phaseReaderOf } from '../../../draw/diagram/space-time/read-phases.ts';
import { placedMarks } from '../../../story/marks/placed-marks.ts';
import { withLabels } from '../../../story/message-labels.ts';
import { nameOf } from '../../../story/names.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { BLANK_SHEET } from '../../document/catalog/gallery-runs.ts';
import { closePopover } from '../../document/session/ui.ts';
import { type Check, CheckList } from '../marks/check-list.tsx';
import { targetTitle } from '../marks/mark-words.ts';
import { isSpanMark, replaceMarks, SLIDE_MESSAGES, setLanes, setSwitches, spanFromPlayhead } from './diagram-edits.ts';
import { SetAsHomework } from './set-as-homework.tsx';
import { useDiagram } from './use-diagram.ts';

type Flag = Exclude<keyof Switches, 'stamps' | 'coloursBy' | 'dashesBy'>;

export function DiagramOptions() {
  const { run, choices, sheet, layout } = useDiagram();
  const check = (id: Flag, title: string, instead?: Flag): Check => ({
    id,
    title,
    isOn: choices[id],
    set: (isOn) => setSwitches({ [id]: isOn, ...(instead && { [instead]: false }) }),
  });
  const grouping = (id: 'coloursBy' | 'dashesBy') =>
    (['sender', 'kind'] as const).map(
      (by): Check => ({
        id: by,
        title: by === 'sender' ? strings.bySender : strings.byKind,
        isOn: choices[id] === by,
        set: (isOn) => setSwitches({ [id]: isOn ? by : 'none' }),
      }),
    );
  const hasPhases = useMemo(() => phaseReaderOf(run) !== undefined, [run]);
  const isJudged = !choices.hasVerdict || layout?.content.order || layout?.content.cuts?.length;
  const labels = [
    check('hasLetters', strings.letters, 'hasNumbers'),
    check('hasNumbers', strings.numbers, 'hasLetters'),
    ...(sheet ? [] : [check('hasSteps', strings.steps)]),
    check('hasWords', strings.words),
    ...(hasPhases ? [check('hasPhases', strings.phases)] : []),
    ...(isJudged ? [check('hasVerdict', strings.verdict)] : []),
    check('isBlank', strings.blank),
    check('isTex', strings.tex),
  ];
  const lanes = run.trace.lanes.map(
    (id): Check => ({
      id,
      title: nameOf(run, id),
      isOn: choices.lanes.includes(id),
      set: (isOn) => setLanes(isOn ? [...choices.lanes, id] : choices.lanes.filter((one) => one !== id)),
    }),
  );
  const spacings = [
    ...(choices.hasRows || (sheet && layout?.dots.length === 0) ? [] : [check('isToScale', strings.toScale)]),
    ...(needsRows(run) ? [] : [check('hasRows', strings.rows)]),
  ];
  const messages = useMemo(() => messageChecks(run), [run]);
  return (
    <>
      <CheckList legend={strings.labels} checks={labels} isColumn />
      <CheckList legend={strings.colour} checks={grouping('coloursBy')} />
      <CheckList legend={strings.dashes} checks={grouping('dashesBy')} />
      <CheckList legend={strings.lanes} checks={lanes} />
      <CheckList
        legend={strings.messages}
        checks={run.protocol.isRoutine && !sheet ? [...messages, check('hasRoutine', strings.routine)] : messages}
      />
      <CheckList legend={strings.span} checks={spacings} />
      <Actions />
    </>
  );
}

function Actions() {
  const { run, choices, sheet } = useDiagram();
  return (
    <div className={controls.row}>
      {run.trace.count('send', 0, run.trace.length) > SLIDE_MESSAGES && (
        <Button onClick={spanFromPlayhead}>{strings.fromPlayhead(SLIDE_MESSAGES)}</Button>
      )}
      {(choices.from > 0 || choices.to < run.reached) && (
        <Button onClick={() => replaceMarks(isSpanMark)}>{strings.wholeRun}</Button>
      )}
      <SetAsHomework />
      {!sheet && (
        <a href={`#/vector/${BLANK_SHEET}`} onClick={closePopover}>
          {drawYourOwn}
        </a>
      )}
    </div>
  );
}

/** One for each kind that the run sends, and one for each single message that is hidden. */
function messageChecks(run: Simulation): readonly Check[] {
  const { trace, protocol } = run;
  const types = new Set<string>();
  for (let id = trace.next('send', 0); id < trace.length; id = trace.next('send', id + 1)) types.add(trace.word(id));
  const omitted = placedMarks(run).filter(({ kind }) => kind === 'omit');
  const kinds = [...types].map(
    (type): Check => ({
      id: type,
      title: withLabels(protocol, run.scenario).messages.find((one) => one.type === type)?.title ?? type,
      isOn: !omitted.some(({ text }) => text === type),
      set: (isOn) =>
        replaceMarks(
          ({ kind, text }) => kind === 'omit' && text === type,
          !isOn && { kind: 'omit', at: 'start', text: type },
        ),
    }),
  );
  const singles = omitted.flatMap(({ event, written }) =>
    event === undefined
      ? []
      : {
          id: event,
          title: targetTitle(run, event),
          isOn: false,
          set: () => replaceMarks((one) => one.written === written),
        },
  );
  return [...kinds.filter(({ isOn }) => !isOn || kinds.length > 1), ...singles];
}
