/** The row of a request on the track, which moves or deletes it. */
import * as strings from '#strings/popover.ts';
import { timesOf } from '../../../core/sim/staging/lines.ts';
import { currentEditTime } from '../../document/session/edit-at.ts';
import { useLiveSimulation } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';
import { drawnRequest, dropRequest, moveRequest } from '../offers/request-actions.ts';
import { ActionRow } from './action-row.tsx';

const NUDGE = 1000;

export function WorkloadRow({ entry }: { readonly entry: number }) {
  const run = useLiveSimulation();
  const request = run.scenario.workload[entry];
  if (request === undefined) return null;
  const [at] = timesOf(drawnRequest(run, request));
  const nudge = (title: string, to: number) => ({
    title,
    obstacle: to < 0 || to >= run.scenario.duration ? strings.isOutsideTheRun : undefined,
    press: () => moveRequest(entry, to, true),
  });
  const closing = (act: () => void) => () => {
    closePopover();
    act();
  };
  const actions = [
    nudge(strings.justEarlier, at - NUDGE),
    nudge(strings.justLater, at + NUDGE),
    { title: strings.deleteLabel, press: closing(() => dropRequest(entry)) },
    { title: strings.toThePlayhead, press: closing(() => moveRequest(entry, currentEditTime(), true)) },
  ];
  return <ActionRow actions={actions} hasPanel={false} />;
}
