/** The plain diagram in the player. It builds up while the run plays its span or is presented, and is whole otherwise. */

import { useMemo } from 'react';
import { flushSync } from 'react-dom';
import * as strings from '#strings/diagram.ts';
import { concurrentDots } from '../../../draw/diagram/space-time/concurrent-dots.ts';
import { drawLaneNames } from '../../../draw/diagram/space-time/draw-layout.ts';
import { drawnText } from '../../../story/drawn/tell-drawn.ts';
import { DiagramEditor, placeOfTime } from '../../../views/diagram/diagram-editor.tsx';
import { FittedDrawing } from '../../../views/diagram/fitted-drawing.tsx';
import type { DiagramPart } from '../../../views/diagram/parts.ts';
import type { Anchor } from '../../../views/intents.ts';
import { extra } from '../../../views/ui/lazy.tsx';
import { anchorOf } from '../../../views/ui/on-screen.ts';
import { RadioButtons } from '../../../views/ui/tabs.tsx';
import { Button } from '../../base/controls/button.tsx';
import { session, useCursor, useSession } from '../../document/session/session.ts';
import { openPopover, useUi } from '../../document/session/ui.ts';
import { hidesEvents, useVeil } from '../../document/session/veil.ts';
import { addCut } from './cut-edits.ts';
import styles from './diagram.module.css';
import { addTo, drawOn, SLIDE_MESSAGES, setSwitches, spanFromPlayhead } from './diagram-edits.ts';
import { partMenu } from './part-menus.ts';
import { SpanSlider } from './span-slider.tsx';
import { useDiagram } from './use-diagram.ts';

const BranchChoices = extra(async () => (await import('./branch-choices.tsx')).BranchChoices);
const BackToLog = extra(async () => (await import('./back-to-log.tsx')).BackToLog);

export function PlayerDiagram() {
  const { sheet, choices, run } = useDiagram();
  return (
    <div className={styles.view}>
      <Picture />
      {!sheet && <SpanSlider />}
      <div className={styles.below} data-sheet={sheet && ''}>
        {sheet && choices.hasRows && run.scenario.notes !== '' && <BranchChoices />}
        {sheet && run.scenario.notes !== '' && <BackToLog />}
        <Verdict />
      </div>
    </div>
  );
}

function Verdict() {
  const { run, choices } = useDiagram();
  const text = useMemo(() => drawnText(run, choices), [run, choices]);
  // It speaks of the whole run, which a question or a presenter hides.
  if (useVeil() !== undefined || text === undefined) return null;
  return (
    <p role="status" data-drawn-verdict>
      {text}
    </p>
  );
}

function Picture() {
  const diagram = useDiagram();
  const { layout, sheet, draw, choices, steps } = diagram;
  const cursor = useCursor();
  const isVeiled = hidesEvents(useVeil());
  const isPlaying = useSession((state) => state.playing);
  const target = useUi((state) => state.popover?.target);
  const step = steps.findLast((at) => at <= cursor) ?? -1;
  const builtUp = useMemo(() => draw(step), [draw, step]);
  const head = useMemo(() => layout && drawLaneNames(layout), [layout]);
  if (layout === undefined) return <FittedDrawing drawing={builtUp} />;
  if (isVeiled || (isPlaying && layout.dots.length > 0 && cursor >= choices.from))
    return (
      <FittedDrawing
        drawing={builtUp}
        head={head}
        follows={placeOfTime(layout, step)}
        onPointerDown={() => session.pause()}
      />
    );
  return (
    <DiagramEditor
      {...{ layout, sheet }}
      playhead={
        (!sheet || choices.hasRows) && cursor > choices.from && cursor < (steps.at(-1) ?? 0) ? cursor : undefined
      }
      open={target?.kind === 'diagram' ? target.part : undefined}
      concurrentWith={(dot) => concurrentDots(diagram.run, layout, dot)}
      hasMenu={target !== undefined}
      onOpen={openMenu}
      onShift={(part, by) => partMenu(diagram, part)?.shift?.(by)}
      onAdd={(addition) =>
        addition.of === 'cut' ? addCut({ layout, choices }, addition.points) : addTo(layout, addition)
      }
      onErase={(part) => partMenu(diagram, part)?.erase?.()}
      onDraw={(change) => sheet && drawOn(sheet, change)}
    />
  );
}

/** At once, so that its field gets the key that has opened it. */
function openMenu({ of, index }: DiagramPart, anchor: Anchor): void {
  flushSync(() => openPopover({ kind: 'diagram', part: { of, index } }, anchor));
}

const DIRECTIONS = [
  { id: 'sideways', title: strings.sideways },
  { id: 'down', title: strings.down },
  { id: 'up', title: strings.up },
] as const;
const STAMPS = [
  { id: 'none', title: strings.noStamps },
  { id: 'lamport', title: strings.lamport },
  { id: 'vector', title: strings.vector },
] as const;

/** In the place of the sentence. */
export function DiagramBar() {
  const { choices, layout } = useDiagram();
  return (
    <div className={styles.bar} data-sentence="diagram">
      {layout === undefined ? (
        <Button look="primary" onClick={spanFromPlayhead}>
          {strings.fromPlayhead(SLIDE_MESSAGES)}
        </Button>
      ) : (
        <>
          <RadioButtons
            name={strings.time}
            choices={DIRECTIONS}
            value={choices.isDown ? 'down' : choices.isUp ? 'up' : 'sideways'}
            onChoose={(id) => setSwitches({ isDown: id === 'down', isUp: id === 'up' })}
          />
          <RadioButtons
            name={strings.stamps}
            choices={STAMPS}
            value={choices.stamps}
            onChoose={(stamps) => setSwitches({ stamps, isBlank: choices.isBlank && stamps !== 'none' })}
          />
        </>
      )}
      <Button
        aria-haspopup="dialog"
        onClick={({ currentTarget }) => openPopover({ kind: 'diagram' }, anchorOf(currentTarget))}
      >
        {strings.options}
      </Button>
    </div>
  );
}

/** It also says what the picture leaves out. */
export function DiagramHint() {
  const { run, layout, sheet, warning, choices } = useDiagram();
  if (layout === undefined) return null;
  const shown = new Set(layout.arrows.map(({ send }) => send)).size;
  const all = run.trace.count('send', 0, run.trace.length);
  const sheetHint = choices.hasRows ? strings.rowsHint : strings.drawHint;
  return [shown < all && strings.shownOf(shown, all), warning, sheet ? sheetHint : strings.hint]
    .filter(Boolean)
    .join(' ');
}
