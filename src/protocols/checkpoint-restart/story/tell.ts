/** The sentences of a run. */
import { say, type Words } from '#say';
import { isForced } from '../../common/past-events.ts';
import type { AtStep, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { count, inReach, joined, listOf, narration, stateIn, whyUnanswered } from '../../toolkit.ts';
import { checkpointDue, coordinatorIn, goesBack, isInStep, reassigns } from '../algorithm/coordinator.ts';
import type { messages, Rollback, Silence, steps } from '../algorithm/messages.ts';
import { node as nodeMachine } from '../algorithm/node.ts';

const focus = { chain: 0, effects: false };

export const tell = narration<typeof messages, typeof steps>({
  despite: [checkpointDue],
  steps: {
    start({ who, detail, world }) {
      const state = coordinatorIn(world());
      const text = isInStep(state)
        ? say`The job has ${count(state.options.steps, 'step')} with one task for each node: ${count(detail.tasks, 'task')} in all. Each step needs the state in every node’s memory, as in a supercomputer.`
        : say`The job has ${count(detail.tasks, 'independent task')}. Any node can do any task, and ${who} stores each result.`;
      return { text, title: 'The job starts' };
    },
    checkpoint: ({ detail }) => ({
      text: say`Every node has saved its state after step ${detail.step}. The job stood still for this <now>checkpoint</now>.`,
      title: `Checkpoint of step ${detail.step}`,
      focus,
    }),
    rollback: tellRollback,
    wait(at) {
      const { node } = at.detail;
      const reason = whyUnanswered(at, { peers: [node] });
      const text = say`${at.who} still has no answer from ${node}, and the job cannot finish without one.`;
      return {
        ...reason,
        text: joined([text, reason?.why]),
        title: `Waiting for ${node}`,
        despite: [reassigns],
        focus,
      };
    },
    continue: ({ detail }) => ({
      text: say`Every node has loaded the ${detail.step === 0 ? 'initial state' : 'checkpoint'}. The job continues with step ${detail.step + 1}.`,
      title: 'The job continues',
      focus,
    }),
    exclude: tellExclusion,
    rejoin: ({ detail: { node } }) => ({
      text: say`${node} has answered a ping, so it can get tasks again.`,
      title: `${node} is back`,
      focus,
    }),
    end: ({ who }) => ({ text: say`${who} hears that the last task is finished.`, title: 'The job ends', focus }),
  },
  arrivals: {
    Order({ who, payload, world }) {
      if (payload.activity === 'load' || !stateIn(nodeMachine, world(), who)?.lacksState) return undefined;
      return {
        text: say`${who} lost its state in the crash, so it ignores the order to ${payload.activity}.`,
        title: `${who} has no state`,
        why: 'It lost its state in the crash.',
      };
    },
  },
});

function tellSilence({ past, event }: Occasion, node: ProcessId): Words {
  return isForced(past, event.id)
    ? say`The wait for ${node} is made to end early`
    : say`No answer from ${node} came in time`;
}

function tellRollback(at: AtStep<Rollback>): Telling {
  const { node, from, to } = at.detail;
  const { checkpoint } = coordinatorIn(at.world());
  const cause = node === null ? say`${at.who} no longer knows what the nodes are doing` : tellSilence(at, node);
  const stop = say`${cause}, so all nodes must go back to ${checkpoint === 0 ? 'the beginning' : say`the checkpoint of step ${checkpoint}`}.`;
  const told = { title: 'The whole job stops', weight: 'key', rule: goesBack, despite: [goesBack], focus } as const;
  if (to > checkpoint) return { ...told, text: say`${stop} But ${at.who} still counts ${count(to, 'step')} as done.` };
  if (from === to) return { ...told, text: stop };
  const fault = count(from - to, 'finished step');
  return { ...told, text: say`${stop} Even healthy nodes lose <fault>${fault}</fault>.` };
}

function tellExclusion(at: AtStep<Silence>): Telling {
  const { node } = at.detail;
  const busy = coordinatorIn(at.world()).orders.flatMap((one) => (one.activity === 'compute' ? [one.node] : []));
  const others = inReach(at.world(), at.who, busy);
  const text = joined([
    say`${tellSilence(at, node)}, so its task must run again.`,
    others.length > 0 &&
      say`${listOf(others)} ${others.length === 1 ? 'carries' : 'carry'} on, and all stored results are kept.`,
  ]);
  return {
    text,
    title: `${node} is left out`,
    why: say`${tellSilence(at, node)}.`,
    weight: 'key',
    rule: reassigns,
    focus,
  };
}
