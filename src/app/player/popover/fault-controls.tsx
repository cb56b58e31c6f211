/** The row and the panel that move, edit, copy or delete a fault. */

import { useEffect, useId, useMemo, useState } from 'react';
import * as strings from '#strings/popover.ts';
import { cannotFollow } from '#strings/staging.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { printFaultLine } from '../../../core/scenario/text/print.ts';
import { endOf } from '../../../core/sim/engine/script.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { startingAt, without } from '../../../core/sim/staging/lines.ts';
import { isUnresolved, toUnresolvedLine, writtenOf } from '../../../core/sim/staging/written.ts';
import { isPinned } from '../../../draw/timeline/faults/fault-clips.ts';
import { addFault, changeFault } from '../../../store/edits.ts';
import { following } from '../../../store/stage-edit.ts';
import { whyExcluded } from '../../../story/excluded-fault.ts';
import { tellMoot } from '../../../story/moments/tell-fault.ts';
import { withNames } from '../../../story/names.ts';
import { showing } from '../../../story/view/view.ts';
import styles from '../../../views/ui/controls.module.css';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { session, useLiveSimulation, useSession } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';
import { EffectOfFaults } from '../effects/effect-text.tsx';
import { dropFault, moveFaultTo } from '../offers/fault-actions.ts';
import { parseFault } from '../offers/fault-line.ts';
import { titleOf } from '../offers/fault-title.ts';
import { fixedWordings, followingWordings } from '../offers/fault-wordings.ts';
import { ActionRow } from './action-row.tsx';
import { ClockAmount } from './clock-amount.tsx';

const NUDGE = 1000;

/** A fault comes after the events of its instant. One press puts it before them. */
export function FaultRow({ index }: { readonly index: number }) {
  const simulation = useLiveSimulation();
  const fault = simulation.scenario.faults[index];
  if (fault === undefined) return <ActionRow actions={[]} />;
  const fixed = isMoot(simulation, index)
    ? whyMoot(simulation, fault)
    : isPinned(fault) || isUnresolved(fault)
      ? strings.hasNoTimeToMove
      : undefined;
  const nudge = (title: string, at: number) => ({
    title,
    obstacle: fixed ?? (at < 0 || at >= simulation.scenario.duration ? strings.isOutsideTheRun : undefined),
    press: () => moveFaultTo(index, at),
  });
  const remove = () => {
    closePopover();
    dropFault(index);
  };
  const nudges = [nudge(strings.justEarlier, fault.at - NUDGE), nudge(strings.justLater, fault.at + NUDGE)];
  return <ActionRow actions={[...nudges, { title: strings.deleteLabel, press: remove }]} />;
}

export function FaultPanel({ index }: { readonly index: number }) {
  const simulation = useLiveSimulation();
  const fault = simulation.scenario.faults[index];
  if (fault === undefined) return <h2>{strings.thisFaultWasDeleted}</h2>;
  const moot = isMoot(simulation, index);
  const noCopy = whyExcluded(later(fault), simulation.scenario);
  return (
    <>
      <h2>{titleOf(simulation, fault)}</h2>
      {moot && <p className={styles.hint}>{whyMoot(simulation, fault)}</p>}
      <ClockAmount index={index} fault={fault} />
      <FaultLine
        key={index}
        line={printFaultLine(fault)}
        action={strings.change}
        onFault={(next) => session.edit(changeFault(index, next), strings.changeFault(titleOf(simulation, next)))}
      />
      <div className={styles.row}>
        {!moot && <Wordings index={index} fault={fault} />}
        <Button
          disabled={noCopy !== undefined}
          onClick={() => {
            session.edit(addFault(later(fault)), strings.copyFault(titleOf(simulation, fault)));
            bringIntoView(startingAt(fault, fault.at + COPY_AFTER));
          }}
        >
          {strings.copy500MsLater}
        </Button>
      </div>
      {noCopy !== undefined && <p className={styles.hint}>{noCopy}</p>}
      <EffectOfFaults faults={[index]} />
    </>
  );
}

/** Each leaves this run as it is. */
function Wordings({ index, fault }: { readonly index: number; readonly fault: Fault }) {
  const run = useSession(({ simulation }) => simulation);
  const follows = useMemo(() => followingWordings(run, index), [run, index]);
  const choices = [
    ...follows.map((one) => ({ title: one.title, make: () => following(run, index, one.following) })),
    ...fixedWordings(run, fault).map((one) => ({ title: one.title, make: () => one.fault })),
  ];
  const choose = (title: string, next: Fault | undefined) => {
    if (next === undefined) return session.tell(cannotFollow);
    session.edit(changeFault(index, next), title, { isExact: true });
    closePopover();
  };
  return choices.map(({ title, make }) => (
    <Button key={title} onClick={() => choose(title, make())}>
      {title}
    </Button>
  ));
}

function isMoot({ trace }: Simulation, index: number): boolean {
  return trace.landmarks().some((id) => trace.kind(id) === 'moot' && trace.subject(id) === index);
}

function whyMoot(run: Simulation, fault: Fault): string {
  return fault.staged ? withNames(run, tellMoot(run, fault)) : strings.mootItsTargetNeverExists;
}

export function bringIntoView(fault: Fault): void {
  if (isUnresolved(fault)) return;
  const state = session.getState();
  const window = showing(state, { from: fault.at, to: endOf(fault) ?? fault.at });
  if (window !== state.window) session.setWindow(window);
}

const COPY_AFTER = 500_000;

function later(fault: Fault): Fault {
  const { line, condition } = writtenOf(fault);
  const moved = startingAt(without(line, 'afterEvent'), line.at + COPY_AFTER);
  return toUnresolvedLine({ line: moved, condition }, session.getState().simulation.scenario);
}

interface FaultLineProps {
  readonly line: string;
  readonly action: string;
  readonly onFault: (fault: Fault) => void;
}

export function FaultLine({ line, action, onFault }: FaultLineProps) {
  const id = useId();
  const [text, setText] = useState(line);
  const [error, setError] = useState('');
  // The clip may be dragged while its panel is open.
  useEffect(() => {
    setText(line);
    setError('');
  }, [line]);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        const fault = parseFault(text);
        setError(fault.ok ? '' : fault.error);
        if (fault.ok) onFault(fault.value);
      }}
    >
      <div className={styles.row} style={{ flexWrap: 'nowrap' }}>
        <input
          className={styles.field}
          style={{ flex: 1 }}
          aria-label={strings.faultAsALine}
          aria-invalid={error !== ''}
          aria-describedby={error === '' ? undefined : id}
          value={text}
          onChange={(event) => setText(event.target.value)}
          spellCheck={false}
        />
        <button type="submit" className={styles.button}>
          {action}
        </button>
      </div>
      <Alert id={id}>{error}</Alert>
    </form>
  );
}
