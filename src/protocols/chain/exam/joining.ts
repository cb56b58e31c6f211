/** A crashed server comes back in two steps, between which the chain can go on. */

import type { ExamAction, HeldRun, ProcessId } from '../../toolkit.ts';
import { chainOf } from '../algorithm/configuration.ts';
import type { Heartbeat } from '../algorithm/messages.ts';
import { chainServer } from '../algorithm/server.ts';
import { isSynced } from '../algorithm/state.ts';
import { current, reconfigure } from './moves.ts';
import { configurationIn, MASTER } from './state.ts';

export function joiningActions(run: HeldRun): readonly ExamAction[] {
  const configuration = configurationIn(run);
  const chain = chainOf(configuration);
  if (!chain.every((id) => isSynced(run.stateOf(chainServer, id)))) return [];
  return run.scenario.processes
    .filter((id) => id !== MASTER && !chain.includes(id))
    .map((id) => (run.stateOf(chainServer, id).ready === configuration.epoch ? join(run, id) : copy(run, id)));
}

function copy(run: HeldRun, id: ProcessId): ExamAction {
  const title = `${id} ${run.isUp(id) ? '' : 'restarts and '}copies the tail’s data`;
  return {
    id: `copy ${id}`,
    title,
    by: id,
    play() {
      if (!run.isUp(id)) run.move({ kind: 'restart', process: id });
      run.deliver(current(run, 'Configure', id));
      run.deliverAll({ type: ['Fetch', 'State'] });
      return `${title}.`;
    },
  };
}

function join(run: HeldRun, id: ProcessId): ExamAction {
  const title = `${id} joins the chain`;
  return {
    id: `join ${id}`,
    title,
    by: id,
    play() {
      const { epoch } = configurationIn(run);
      run.deliver({ type: 'Heartbeat', from: id, where: ({ ready }: Heartbeat) => ready === epoch });
      reconfigure(run);
      return `${title}.`;
    },
  };
}
