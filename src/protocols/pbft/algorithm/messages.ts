/**
 * The messages and steps of PBFT. Views count from 0 and sequence numbers from 1.
 * Signatures and digests are assumed, not computed: a vote carries the request itself, a certificate is written as the
 * proposal that it proves, and no liar forges either (lies.ts).
 */

import { type Command, commandText, isSameCommand } from '../../smr/algorithm/state-machine.ts';
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

export { commandText, isSameCommand };

/** A null command is the null request, a no-op. */
export type Entry = { readonly seq: number; readonly command: Command | null };
type InView = { readonly view: number };
export type Proposal = Entry & InView;
/** `prepared` holds the replica's prepared certificates above its stable checkpoint. */
export type ViewChange = InView & {
  readonly replica: ProcessId;
  readonly checkpoint: number;
  readonly prepared: readonly Proposal[];
};
/** The paper's sets V and O. */
export type NewView = InView & { readonly viewChanges: readonly ViewChange[]; readonly proposals: readonly Proposal[] };
export type Reply = InView & { readonly replica: ProcessId; readonly request: number; readonly result: string | null };

export const messages = {
  Request: message<Command>({ caption: (command) => commandText(command) }),
  PrePrepare: message<Proposal>({
    title: 'Pre-prepare',
    tone: 'leading',
    caption: (proposal) => `pre-prepare ${entryText(proposal)}`,
  }),
  Prepare: message<Proposal>({ tone: 'seeking', caption: (proposal) => `prepare ${entryText(proposal)}` }),
  Commit: message<Proposal>({ tone: 'following', caption: (proposal) => `commit ${entryText(proposal)}` }),
  Reply: message<Reply>({ reply: true, caption: ({ result }) => result ?? 'ok' }),
  ViewChange: message<ViewChange>({ tone: 'seeking', caption: ({ view }) => `view change ${view}` }),
  NewView: message<NewView>({ tone: 'leading', caption: ({ view }) => `new view ${view}` }),
  Checkpoint: message<{ readonly seq: number }>({ caption: ({ seq }) => `checkpoint ${seq}` }),
  /** Asks for the requests between the last one executed and a stable checkpoint. */
  Fetch: message<{ readonly executed: number; readonly checkpoint: number }>({
    caption: ({ checkpoint }) => `fetch up to ${checkpoint}`,
  }),
  /** One answer is enough, because the checkpoint's digest proves it. */
  State: message<{ readonly entries: readonly Entry[] }>({
    reply: true,
    caption: ({ entries }) => `state at ${entries.at(-1)?.seq}`,
  }),
};

export const steps = {
  /** The primary accepts its own proposals too. */
  accept: (who: ProcessId, { view, seq, command }: Proposal) =>
    `${who} accepts ${commandText(command)} as number ${seq} in view ${view}`,
  prepared: (who: ProcessId, { view, seq, command }: Proposal) =>
    `${who} has a prepared certificate for ${commandText(command)} as number ${seq} in view ${view}`,
  execute: (who: ProcessId, { seq, command }: Entry) => `${who} executes ${commandText(command)} as number ${seq}`,
  'view-change': (who: ProcessId, { view, reason }: InView & { readonly reason: 'timeout' | 'others' }) =>
    `${who} ${reason === 'timeout' ? 'times out' : 'joins the others'} and asks for view ${view}`,
  /** `kept` counts the requests that certificates bring into the view. */
  'new-view': (who: ProcessId, { view }: InView & { readonly kept: number }) => `${who} starts view ${view}`,
  reject: (who: ProcessId, { view }: InView) => `${who} rejects view ${view}: it does not follow from the certificates`,
  stable: (who: ProcessId, { seq }: { readonly seq: number }) => `${who} learns that checkpoint ${seq} is stable`,
};

export type ReplicaEvent = EventsOf<Omit<typeof messages, 'Reply'>> | { readonly type: 'viewTimeout' };
export type Of<Type extends ReplicaEvent['type']> = Extract<ReplicaEvent, { type: Type }>;
export const { send, step, stepOf, stepsIn, lastStep, lastReceived, lastSent, messageOf, payloadAt } = vocabularyOf(
  messages,
  steps,
);

/** `3:x=1` */
export function entryText({ seq, command }: Entry): string {
  return `${seq}:${commandText(command)}`;
}

export function isSameProposal(a: Proposal, b: Proposal | undefined): boolean {
  return a.view === b?.view && a.seq === b.seq && isSameCommand(a.command, b.command);
}
