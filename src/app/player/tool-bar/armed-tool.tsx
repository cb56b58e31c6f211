/**
 * A tool that the user has chosen and that waits for its target. It shows an instruction, the tool's options, and a
 * button for each process.
 */

import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import * as strings from '#strings/tool-bar.ts';
import { cancel } from '#strings/topic-controls.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { findSend } from '../../../core/model/trace/find-send.ts';
import { wrongLink } from '../../../core/scenario/validate/cast.ts';
import { endsOf } from '../../../story/find-messages.ts';
import type { Selection } from '../../../story/view/selection.ts';
import { useListener } from '../../../views/ui/use-listener.ts';
import { session, useScenario } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { editPoint, takeOffer } from '../offers/take-offer.ts';
import { type FaultTool, type ToolChoices, toolOffer } from '../offers/tool-offers.ts';
import { recordable, useOffers, useTaskWarning } from '../popover/offer-buttons.tsx';
import styles from './tool-bar.module.css';
import { Choices, useToolChoices } from './tool-choices.tsx';

interface ArmedToolProps {
  readonly tool: FaultTool;
  readonly first: readonly ProcessId[];
  readonly onClose: () => void;
}

const INSTRUCTIONS = {
  crash: strings.pressToCrash,
  pause: strings.pressToPause,
  cut: strings.pressSender,
  skew: strings.pressToSkew,
  partition: strings.pressOneSide,
};

export function ArmedTool({ tool, first, onClose }: ArmedToolProps) {
  const scenario = useScenario();
  const named = useNames();
  const everyone = [...scenario.processes, ...scenario.clients];
  const [chosen, setChosen] = useState(tool === 'partition' || tool === 'cut' ? first.slice(0, 1) : []);
  const { choices, choose, note } = useToolChoices(tool);
  const [sender] = tool === 'cut' ? chosen : [];
  // Try the tool on sample targets, to find out whether the scenario rules out the fault for every target.
  const samples = useOffers((point) =>
    everyone
      .slice(0, -1)
      .map((id, place) => toolOffer(point, tool, [id, ...(tool === 'cut' ? everyone.slice(place + 1) : [])], choices)),
  );
  const obstacle = samples.every((one) => one.obstacle) ? samples[0]?.obstacle : samples[0]?.note;
  const warning = useTaskWarning(samples);
  const apply = (pressed: readonly ProcessId[]) => {
    takeTool(tool, pressed, choices);
    onClose();
  };
  const press = (pressed: readonly ProcessId[]) => {
    const [process, other] = pressed;
    if (process === undefined || (other !== undefined && tool !== 'cut')) return;
    if (other !== undefined || (tool !== 'cut' && tool !== 'partition')) return apply(pressed);
    if (sender !== undefined && sender !== process) return apply([sender, process]);
    setChosen(chosen.includes(process) ? chosen.filter((id) => id !== process) : [...chosen, process]);
  };
  useCapturePresses(chosen, press);
  return (
    <Hint onClose={onClose} note={obstacle ?? warning ?? note}>
      <p role="status">{sender === undefined ? INSTRUCTIONS[tool] : strings.pressReceiver(named(sender))}</p>
      <div className={styles.targets}>
        {everyone.map((id) => (
          <button
            key={id}
            type="button"
            aria-pressed={tool === 'cut' || tool === 'partition' ? chosen.includes(id) : undefined}
            disabled={sender !== undefined && id !== sender && wrongLink(sender, id, scenario) !== undefined}
            onClick={() => press([id])}
          >
            {named(id)}
          </button>
        ))}
      </div>
      <Choices {...{ tool, choices, choose }} />
      {tool === 'partition' && (
        <button
          type="button"
          className={styles.go}
          disabled={chosen.length === 0 || chosen.length === everyone.length}
          onClick={() => apply(chosen)}
        >
          {strings.split}
        </button>
      )}
    </Hint>
  );
}

interface HintProps {
  readonly note?: string | undefined;
  readonly closeText?: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** The dark bar that is shown while a tool is armed. It takes the focus, so that Tab reaches its options next. */
export function Hint({ note, closeText = cancel, onClose, children }: HintProps) {
  useListener(
    'keydown',
    (event) => {
      if (event.key !== 'Escape') return;
      event.stopImmediatePropagation();
      onClose();
    },
    { capture: true },
  );
  return (
    <div ref={takeFocus} className={styles.hint} tabIndex={-1} data-armed>
      {children}
      <button type="button" onClick={onClose}>
        {closeText}
      </button>
      {note && <small role="status">{note}</small>}
    </div>
  );
}

function takeFocus(element: HTMLElement | null): void {
  element?.focus({ preventScroll: true });
}

/** While the component is mounted, a press in the picture calls `press` instead of opening a popover. */
function useCapturePresses(chosen: readonly ProcessId[], press: (pressed: readonly ProcessId[]) => void): void {
  const onTarget = useEffectEvent((target: Selection) => {
    session.select(undefined);
    press(processesOf(target));
  });
  useEffect(() => {
    useUi.setState({ aim: { chosen, press: (target) => onTarget(target) } });
    return () => useUi.setState({ aim: undefined });
  }, [chosen]);
}

/** A process, or the two ends of a link or a message. */
export function processesOf(target: Selection): readonly ProcessId[] {
  const { trace } = session.getState().simulation;
  if (target?.kind === 'process') return [target.process];
  if (target?.kind === 'link') return [target.from, target.to];
  if (target?.kind === 'event') return [trace.lanes[trace.lane(target.event)] ?? []].flat();
  const send = target?.kind === 'message' ? findSend(trace, target.message) : undefined;
  if (send === undefined) return [];
  const { from, to } = endsOf(trace, send);
  return [from, to];
}

/**
 * Applies a tool to a target that was selected before the tool was chosen. Returns false if the tool needs more input.
 */
export function applyTool(tool: FaultTool, pressed: readonly ProcessId[]): boolean {
  const isEnough = pressed.length === { crash: 1, pause: 1, cut: 2, skew: -1, partition: -1 }[tool];
  if (isEnough) takeTool(tool, pressed, {});
  return isEnough;
}

function takeTool(tool: FaultTool, pressed: readonly ProcessId[], choices: ToolChoices): void {
  takeOffer(recordable(toolOffer(editPoint(), tool, pressed, choices)), { deselects: true });
}
