/** The coordinator gives numbered orders, and a node reports each one that it has finished. */
import { count, type EventsOf, type Micros, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import type { Options } from './options.ts';

export type Activity = 'compute' | 'save' | 'load' | 'ping';
type Numbered = { readonly number: number };
/** An independent task and a ping belong to no step. */
export type Order = Numbered & { readonly activity: Activity; readonly step: number | null };
type AtNode = { readonly node: ProcessId };
export type Silence = AtNode & Numbered;
export type Position = { readonly step: number };
type Progress = { readonly tasks: number };
/** `node` was silent, or else the coordinator has restarted. `number` is that of the last order before. */
export type Rollback = Numbered & { readonly node: ProcessId | null; readonly from: number; readonly to: number };

export function timeFor(activity: Activity, { taskTime, checkpointTime }: Options): Micros {
  return { compute: taskTime, save: checkpointTime, load: checkpointTime, ping: 0 }[activity];
}

export const messages = {
  Order: message<Order>({
    tone: 'leading',
    caption: ({ activity, step }) => (activity === 'compute' && step !== null ? `step ${step}` : activity),
  }),
  Done: message<Numbered>({ reply: true, tone: 'following', caption: () => 'done' }),
};

export const steps = {
  start: (who: ProcessId, { tasks }: Progress) => `${who} starts a job of ${count(tasks, 'task')}`,
  begin: (who: ProcessId, { activity }: Order) => `${who} begins to ${activity}`,
  finish: (who: ProcessId, { number }: Numbered) => `${who} finishes order ${number}`,
  progress: (who: ProcessId, { tasks }: Progress) => `${who} counts ${count(tasks, 'finished task')}`,
  checkpoint: (who: ProcessId, { step }: Position) => `${who} has a checkpoint of step ${step}`,
  rollback: (who: ProcessId, _: Rollback) => `${who} stops the whole job`,
  wait: (who: ProcessId, { node }: Silence) => `${who} still waits for ${node}`,
  continue: (who: ProcessId, { step }: Position) => `${who} continues the job after ${count(step, 'step')}`,
  exclude: (who: ProcessId, { node }: Silence) => `${who} takes a task back from ${node}`,
  rejoin: (who: ProcessId, { node }: AtNode) => `${who} hears from ${node} again`,
  end: (who: ProcessId, _: Progress) => `${who} ends the job`,
};

export type Of<Type extends keyof typeof messages> = Extract<EventsOf<typeof messages>, { type: Type }>;
export const { send, step, stepAt, stepsIn, lastStep } = vocabularyOf(messages, steps);
