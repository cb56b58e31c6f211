/** What a node knows of the ring, and the two changes that lookups and stabilization share. */
import { type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import { clockwiseFrom, fingerStart, ownerOf, placeOf } from './identifiers.ts';
import { step } from './messages.ts';
import { type ChordInput, firstMembers, STOICA } from './options.ts';

export interface ChordNode extends Pick<ChordInput, 'id' | 'options' | 'rules'> {
  /** Only a member answers. To the others any other node looks dead. */
  readonly status: 'outside' | 'joining' | 'member';
  /** The nodes that it can join through, in the order in which it will try them. */
  readonly contacts: readonly ProcessId[];
  readonly predecessor: ProcessId;
  /** The nearest first. */
  readonly successors: readonly ProcessId[];
  /** Fingers 1 to `bits` − 1; null where it has none. */
  readonly fingers: readonly (ProcessId | null)[];
  readonly nextFinger: number;
  /** The node whose neighbours it waits for. */
  readonly asked: ProcessId | null;
  /** The node that becomes its predecessor if the present one does not answer. */
  readonly challenger: ProcessId | null;
}

export type Next = Reaction<ChordNode>;

/** All that survives a crash. */
export type Stored = { readonly wasOutside: boolean };

/** The ring begins as a correct one: Zave shows that one which grows from a single node can go wrong. */
export function create({ id, processes, options, rules, stable }: ChordInput): ChordNode {
  const members = firstMembers(processes, options.spares);
  const others = clockwiseFrom(placeOf(id), members).filter((node) => node !== id);
  const isFirstMember = stable === undefined && members.includes(id);
  const hasJoined = (stable as Stored | undefined)?.wasOutside === false; // `durable` of the kind wrote it
  const fingerAt = (index: number) => ownerOf(fingerStart(id, index + 1, options.bits), members) ?? null;
  return {
    id,
    options,
    rules,
    status: isFirstMember ? 'member' : hasJoined ? 'joining' : 'outside',
    contacts: processes.filter((node) => node !== id),
    predecessor: (isFirstMember && others.at(-1)) || id,
    successors: isFirstMember ? others.slice(0, lengthOfList({ id, options, rules })) : [],
    fingers: Array.from({ length: options.fingers ? options.bits - 1 : 0 }, (_, index) =>
      isFirstMember ? fingerAt(index) : null,
    ),
    nextFinger: 1,
    asked: null,
    challenger: null,
  };
}

type Setup = Pick<ChordNode, 'id' | 'options' | 'rules'>;

export const rule = rulesOver(({ rules }: Setup) => rules, {
  me: ['number', 'the position of this node', ({ id }) => placeOf(id)],
  node: ['number', 'the position of the other node'],
  key: ['number', 'the key that is looked up'],
  successor: ['number', 'the position of the successor'],
  predecessor: ['number', 'the position of the predecessor'],
  r: ['number', 'the length of the successor list in the settings', ({ options }) => options.successors],
});

export const listLength = rule('list-length', {
  says: 'It keeps a list of the next r nodes, in case its successor fails.',
  source: `${STOICA}, §IV-E`,
  facts: ['r'],
  gives: 'number',
  is: 'r',
});

function lengthOfList(setup: Setup): number {
  return Math.max(1, listLength(setup));
}

/** In a small ring the list ends before it comes round to the node itself. */
export function shortened(state: ChordNode, list: readonly ProcessId[]): readonly ProcessId[] {
  const end = list.indexOf(state.id);
  return list.slice(0, Math.min(lengthOfList(state), end < 0 ? list.length : end));
}

export function withSuccessors(state: ChordNode, list: readonly ProcessId[]): Next {
  const successors = shortened(state, list);
  if (successors.join() === state.successors.join()) return [state, []];
  return [{ ...state, successors }, [step('successors', { successors, before: state.successors[0] ?? null })]];
}

/** Chord §IV-E: a node that does not answer is passed over. */
export function forget(state: ChordNode, node: ProcessId): Next {
  const fingers = state.fingers.map((finger) => (finger === node ? null : finger));
  const [next, effects] = withSuccessors(
    { ...state, fingers },
    state.successors.filter((successor) => successor !== node),
  );
  return [next, [step('suspect', { node }), ...effects]];
}

/** The different nodes that it routes through, clockwise: its successor and its fingers. */
export function shortcutsOf({ id, successors, fingers }: ChordNode): readonly ProcessId[] {
  const known = [...successors.slice(0, 1), ...fingers].flatMap((node) => (node === null || node === id ? [] : [node]));
  return clockwiseFrom(placeOf(id), [...new Set(known)]);
}
