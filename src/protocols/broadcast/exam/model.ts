/** Broadcast as an exam tells it: who broadcasts, and when each copy arrives. */

import { type ExamAction, type ExamModel, type HeldRun, listOf, type ProcessId } from '../../toolkit.ts';
import { member } from '../algorithm/member.ts';
import { type Post, stepOf, stepsIn } from '../algorithm/messages.ts';
import type { Order } from '../algorithm/options.ts';

export interface MemberRow {
  readonly id: ProcessId;
  readonly delivered: readonly Post[];
  readonly held: readonly Post[];
}

export interface GroupState {
  readonly order: Order;
  readonly members: readonly MemberRow[];
  /** For each time that a message was held back: the member's own broadcasts while it waited. */
  readonly waits: readonly { readonly held: string; readonly meanwhile: readonly string[] }[];
}

/** Gives the next broadcast of a member its name. */
type Naming = (sender: ProcessId) => string;

/** The number of broadcasts in a random run. */
export const BROADCASTS = 5;
export const CONVENTIONS =
  'A member delivers its own message at once. Links may reorder messages, and nobody relays them.';

export function startWith(order: Order, members = 3): string {
  return `broadcast processes=${members}\nset order=${order} chatter=0 relay=false`;
}

export const model: ExamModel<GroupState> = {
  start: () => startWith('causal'),
  situation: ({ processes }) =>
    `${listOf(processes)} use causal broadcast, with vector timestamps and hold-back queues.`,
  note: `${CONVENTIONS} Of several messages that can be delivered, the one that arrived first goes first.`,
  arrows: { Post: 'solid' },
  actions: (run) => actionsWith(run, () => `m${stepsIn('broadcast', run.trace).length + 1}`),
  read: (run) => ({
    order: run.stateOf(member, 'S1').setup.options.order,
    members: run.scenario.processes.map((id) => {
      const { chat, queue } = run.stateOf(member, id);
      return { id, delivered: chat.slice(0), held: queue };
    }),
    waits: waitsIn(run),
  }),
  show: ({ members }) => [
    {
      columns: [{ title: 'delivered' }, { title: 'held back' }],
      rows: members.map(({ id, delivered, held }) => ({ name: id, cells: [namesOf(delivered), namesOf(held)] })),
    },
  ],
  tell(event) {
    const step = stepOf(event);
    if (step?.name === 'local') return undefined;
    if (step?.name !== 'hold') return step && `${step.process} ${step.name}s ${step.detail.text}`;
    // "Message 2" would be taken for m2.
    const awaited = step.detail.awaited.replace(
      /message (\d+)/,
      (_, number) => `the ${ORDINALS[number - 1] ?? `${number}th`} broadcast`,
    );
    return `${step.process} holds ${step.detail.text} back, because it has not delivered ${awaited}`;
  },
};

const ORDINALS = ['first', 'second', 'third'];

export function namesOf(posts: readonly Post[]): string {
  return posts.map(({ text }) => text).join(' ') || '–';
}

export function actionsWith(run: HeldRun, naming: Naming): readonly ExamAction[] {
  const sent = stepsIn('broadcast', run.trace).map(({ detail }) => detail.text);
  return [
    ...run.scenario.processes.map((id) => broadcastAction(run, id, naming(id), sent.length < BROADCASTS)),
    ...sent.flatMap((name, place) =>
      arrivals(run, name, sent.length < BROADCASTS && place < sent.length - 1 ? 0.3 : 2 + place),
    ),
  ];
}

/** Random runs prefer replies, and broadcasts of a member that holds a message back. */
function broadcastAction(run: HeldRun, by: ProcessId, name: string, isWanted: boolean): ExamAction {
  const { chat, queue } = run.stateOf(member, by);
  const lastSender = chat.get(chat.length - 1)?.sender;
  const eagerness = lastSender === by ? 0.4 : lastSender === undefined ? 0.8 : 8;
  const title = `${by} broadcasts ${name}`;
  return {
    id: `broadcast ${by}`,
    title,
    by,
    weight: isWanted ? eagerness * (queue.length > 0 ? 6 : 1) : 0,
    play() {
      run.trigger(by, `broadcast:${name}`);
      return `${title}.`;
    },
  };
}

function arrivals(run: HeldRun, name: string, weight: number): readonly ExamAction[] {
  return run.waiting({ type: 'Post', where: ({ text }: Post) => text === name }).map(({ message, to }) => {
    const title = `${name} reaches ${to}`;
    return {
      id: title,
      title,
      by: to,
      weight,
      play() {
        run.move({ kind: 'deliver', message });
        return `${title}.`;
      },
    };
  });
}

function waitsIn({ trace }: HeldRun): GroupState['waits'] {
  return stepsIn('hold', trace).map(({ id, process, detail }) => {
    const end =
      stepsIn('deliver', trace).find((one) => one.process === process && one.detail.id === detail.id)?.id ??
      trace.length;
    const meanwhile = stepsIn('broadcast', trace).filter(
      (one) => one.process === process && id < one.id && one.id < end,
    );
    return { held: detail.text, meanwhile: meanwhile.map((one) => one.detail.text) };
  });
}
