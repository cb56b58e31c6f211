/** The outcome during a drag. The page computes only what is in view then, so a worker computes the end. */
import { useEffect } from 'react';
import { create } from 'zustand';
import * as strings from '#strings/inspector.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Scenario } from '../../core/sim/scenario.ts';
import { ignoreAbort, schedule } from '../../scheduling/scheduler.ts';
import { withNames } from '../../story/names.ts';
import { findOutcome, type Outcome } from '../../story/outcome/outcome.ts';
import inspector from '../inspector/inspector-card.module.css';
import { session, useSession } from '../state/session.ts';
import { ask } from '../worker/ask.ts';

interface Ahead {
  /** The run when the drag began. */
  readonly base?: Simulation;
  readonly scenario?: Scenario;
  readonly outcome?: Pick<Outcome, 'text' | 'result'> | undefined;
}

/** The outcome is computed when the pointer has rested this long. Nobody could read it during a move. */
const REST_MS = 150;

const useAhead = create<Ahead>(() => ({}));

/** Until the answer for the present place is there, the last one stays, without its colour. */
export function OutcomeAhead() {
  const { base, scenario, outcome } = useAhead();
  const isCurrent = useSession(({ simulation }) => simulation.scenario === scenario);
  useEffect(() => void followDrag().catch(ignoreAbort), []);
  if (base === undefined || outcome === undefined) return null;
  return (
    <span className={inspector.ending} data-result={isCurrent ? outcome.result : 'open'} data-testid="outcome-ahead">
      <strong>{strings.inTheEnd}</strong> {withNames(base, outcome.text)}
    </span>
  );
}

async function followDrag(): Promise<void> {
  const base = session.getState().dragBase;
  if (base === undefined || base === useAhead.getState().base) return;
  const controller = new AbortController();
  const { signal } = controller;
  const stop = session.subscribe(({ dragBase }) => {
    if (dragBase === base) return;
    stop();
    controller.abort();
    useAhead.setState({}, true);
  });
  useAhead.setState({ base });
  useAhead.setState({ outcome: await schedule(findOutcome(base), { signal, priority: 'high' }) });
  while (!signal.aborted) {
    const { scenario } = session.getState().simulation;
    await new Promise((resolve) => setTimeout(resolve, REST_MS));
    if (scenario === session.getState().simulation.scenario && scenario !== useAhead.getState().scenario)
      useAhead.setState({ scenario, outcome: await ask(base, 'outcome', scenario, { signal }) });
  }
}
