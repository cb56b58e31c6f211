/** Three nodes join between the same two. Only steps on which the paper and Zave's version agree are taken. */

import type { ExamAction, ExamModel, HeldRun, ProcessId } from '../../toolkit.ts';
import { byRank, choicesOf, exam, listOf, present } from '../../toolkit.ts';
import { isBetween, ownerOf, placeOf } from '../algorithm/identifiers.ts';
import { closerPredecessor, closerSuccessor } from '../algorithm/maintenance.ts';
import type { Answer } from '../algorithm/messages.ts';
import { lastReceived, lastStep, stepOf } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import { finishLookup, lookupAction, tellOwner } from './lookups.ts';
import { IDENTIFIERS, randomNodes, SIZE } from './ring.ts';

interface Joins {
  /** Clockwise, from the old node before the new ones to the old node after them. */
  readonly nodes: readonly { readonly id: ProcessId; readonly successor: string; readonly predecessor: string }[];
  readonly answer: Answer | undefined;
}

const NONE = 'none';
const OLD = 3;
const NEW = 3;
/** The last one is the lookup. */
const STEPS = 9;

const model: ExamModel<Joins> = {
  start(random) {
    const nodes = randomNodes(random, OLD + NEW);
    return `chord processes=${nodes}\nset fingers=false successors=1 spares=${NEW}`;
  },
  situation: ({ processes }) =>
    `${IDENTIFIERS} ${listOf(byRank(processes.slice(0, OLD)))} form a correct ring. Lookups follow successors only.`,
  note: 'As in the Chord paper, a node that joins only looks up its successor, and has no predecessor yet. Each stabilize ends with its notify. Each step ends before the next begins, and nothing else runs.',
  actions(run, taken) {
    const { processes } = run.scenario;
    const contact = present(processes[0], 'contact');
    if (taken.length === STEPS - 1) return lastLookups(run, contact);
    return processes
      .slice(OLD - 1)
      .map((id) =>
        run.stateOf(node, id).status === 'member'
          ? stabilizeAction(run, id, taken.length === 1)
          : joinAction(run, id, contact),
      );
  },
  read(run) {
    const { processes } = run.scenario;
    const states = [...processes.slice(OLD - 1), ...processes.slice(0, 1)].map((id) => run.stateOf(node, id));
    // In Zave's version a new node guesses a predecessor. The paper's has none until it is notified.
    const hasPredecessor = (id: ProcessId) =>
      processes.indexOf(id) < OLD || lastReceived('Notify', run.trace, ({ to }) => to === id);
    return {
      nodes: states.map(({ id, successors: [successor = NONE], predecessor }) => ({
        id,
        successor,
        predecessor: hasPredecessor(id) ? predecessor : NONE,
      })),
      answer: lastStep('found', run.trace, ({ detail }) => detail.purpose === 'client')?.detail,
    };
  },
  show({ nodes, answer }) {
    const takes = choicesOf([NONE, ...byRank(nodes.map(({ id }) => id))]);
    const rows = nodes.map(({ id, successor, predecessor }, place) => ({
      name: id,
      cells: [place < nodes.length - 1 ? successor : undefined, place > 0 ? predecessor : undefined],
    }));
    return [
      { columns: ['successor', 'predecessor'].map((title) => ({ title, takes })), rows },
      { columns: [{ title: '', takes }], rows: [{ name: 'The lookup returns', cells: [answer?.owner] }] },
    ];
  },
  tell(event) {
    const told = stepOf(event);
    const who = event.process;
    if (told?.name === 'join') return `${who} takes ${told.detail.successors[0]} as its successor, and tells nobody`;
    if (told?.name === 'successors')
      return `${told.detail.before}’s predecessor ${told.detail.successors[0]} is closer, so it becomes ${who}’s successor`;
    if (event.kind === 'receive' && event.type === 'Notify')
      return `${event.from} notifies its successor ${who}, which then has ${event.from} as its predecessor`;
    return tellOwner(event);
  },
};

export const paperJoins = exam<Joins>({
  form: 'paper',
  id: 'paper-joins',
  title: 'Fill in the ring after joins',
  asks: 'What are the pointers after the last step, and which node does the lookup return?',
  model,
  steps: [STEPS, STEPS],
  rules: [closerSuccessor, closerPredecessor],
  columnRules: {
    successor:
      'A node looks up its successor when it joins. When it stabilizes, it takes its successor’s predecessor if that lies between them.',
    predecessor: 'A node takes one that notifies it as its predecessor, if it has none or that one is closer.',
    '': 'A lookup follows the pointers as they are, even if they skip a new node.',
  },
  // The repair has gone far, but is not complete: a correct ring could be written down without the steps.
  interest({ nodes, answer }) {
    const wrong = nodes.slice(1).filter(({ id }, place) => nodes[place]?.successor !== id).length;
    if (!answer || wrong === 0 || nodes.some(({ successor }) => successor === NONE)) return 0;
    const ids = nodes.map(({ id }) => id);
    if (!ids.slice(1, -1).includes(answer.owner)) return 0;
    const missesOwner = answer.owner !== ownerOf(answer.key, ids);
    return nodes.filter(({ predecessor }) => predecessor !== NONE).length + Number(missesOwner);
  },
  explain({ nodes, answer }) {
    const { key, owner, path } = present(answer, 'answer');
    const rightful = ownerOf(
      key,
      nodes.map(({ id }) => id),
    );
    const last = path.at(-1);
    return owner === rightful
      ? `The ring is not yet correct, but ${last} already has ${owner} as its successor. That is enough for key ${key}.`
      : `Key ${key} belongs to ${rightful}, but ${last}’s successor is still ${owner}. Lookups miss a new node until a node on their path stabilizes and points to it.`;
  },
});

/** Lookups that return a new node, so that the joins matter. Most skip another new node, which owns the key. */
function lastLookups(run: HeldRun, contact: ProcessId): readonly ExamAction[] {
  const { processes } = run.scenario;
  const linked = new Set([contact]);
  for (const id of linked) linked.add(run.stateOf(node, id).successors[0] ?? contact);
  return processes.slice(OLD, processes.findLastIndex((id) => linked.has(id)) + 1).map((id) => ({
    ...lookupAction(run, contact, (placeOf(id) + SIZE - 1) % SIZE),
    weight: linked.has(id) ? 1 : 2,
  }));
}

function joinAction(run: HeldRun, by: ProcessId, contact: ProcessId): ExamAction {
  return {
    id: `join ${by}`,
    by,
    play() {
      run.trigger(by, 'join');
      finishLookup(run);
      return `${by} joins through ${contact}.`;
    },
  };
}

/** One step may change nothing, because students expect the ring to notice a join at once. */
function stabilizeAction(run: HeldRun, by: ProcessId, mayIdle: boolean): ExamAction {
  const predecessorOf = (id: ProcessId) => run.stateOf(node, id).predecessor;
  const hasCloser = (id: ProcessId) => isBetween(by, predecessorOf(id), placeOf(id));
  const [successor = by] = run.stateOf(node, by).successors;
  // Zave's version would move on to that second node at once, and the paper's only in its next round.
  const movesTwice = hasCloser(successor) && hasCloser(predecessorOf(successor));
  const idleWeight = mayIdle ? 0.5 : 0;
  return {
    id: `stabilize ${by}`,
    by,
    weight: movesTwice ? 0 : predecessorOf(successor) === by ? idleWeight : 1.5,
    play() {
      run.trigger(by, 'stabilize');
      // The question that another new node has sent on joining waits for that node's own step.
      run.deliverAll({ where: (_, { from, to, type }) => (type === 'Neighbours' ? to : from) === by });
      return `${by} stabilizes.`;
    },
  };
}
