/** What nodes send each other (Nakamoto 2008, §5), and the steps that they record. */
import { count, type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import type { Block, Payment } from './chain.ts';

/** Consecutive blocks, oldest first. */
export type Blocks = { readonly blocks: readonly Block[] };
type Tip = { readonly block: string; readonly height: number };
type Payer = { readonly payer: ProcessId };

/** `lead`: by how many blocks the new one is ahead of the miner's public chain. */
export type Mined = { readonly block: Block; readonly how: 'honest' | 'secret' | 'invalid'; readonly lead: number };
/** `old` is the node's tip before the block came, and `lead` the block's height above it. */
export type Stored = Tip & {
  readonly old: string;
  readonly lead: number;
  readonly choice: 'extend' | 'switch' | 'stay';
  /** At an attacker: by how many blocks its secret chain is now ahead of its public one. */
  readonly secretLead?: number;
};
/** `isSpent`: the new chain gives the coin to somebody else. */
export type Undone = Payer & { readonly isSpent: boolean };

function caption({ blocks }: Blocks): string {
  const ids = blocks.map(({ id }) => id);
  if (ids.length === 1) return `block ${ids[0]}`;
  return `blocks ${ids.length <= 3 ? ids.join(', ') : `${ids[0]} to ${ids.at(-1)}`}`;
}

export const messages = {
  Payment: message<Payment>({ tone: 'seeking', caption: ({ payer, payee }) => `${payer} pays ${payee}` }),
  Publish: message<Blocks>({ tone: 'leading', caption }),
  Relay: message<Blocks>({ caption, routine: () => true }),
  GetChain: message<{ readonly tip: string; readonly known: readonly string[] }>({
    tone: 'following',
    caption: ({ tip }) => `get chain of ${tip}`,
  }),
  Chain: message<Blocks>({ reply: true, tone: 'following', caption }),
};

export const steps = {
  mine: (who: ProcessId, { block }: Mined) => `${who} finds block ${block.id} after ${block.parent}`,
  store: (who: ProcessId, { block }: Stored) => `${who} stores the chain that ends in ${block}`,
  follow: (who: ProcessId, { block }: Tip) => `${who} follows the chain that ends in ${block}`,
  fetch: (who: ProcessId, { parent }: { readonly block: string; readonly parent: string }) =>
    `${who} lacks block ${parent}`,
  reject: (who: ProcessId, { block }: Payer & { readonly block: string; readonly spentIn: string }) =>
    `${who} rejects block ${block}`,
  pay: (who: ProcessId, { isAttack }: { readonly isAttack: boolean }) =>
    `${who} pays the shop${isAttack ? ' and starts a secret chain' : ''}`,
  decline: (who: ProcessId, { reason }: { readonly reason: string }) => `${who} ${reason}`,
  reveal: (who: ProcessId, { block }: Tip & { readonly lead: number }) =>
    `${who} publishes the secret chain up to ${block}`,
  abandon: (who: ProcessId, { behind }: { readonly behind: number }) =>
    `${who} gives up${behind > 0 ? `, ${count(behind, 'block')} behind` : ''}`,
  deliver: (who: ProcessId, { payer }: Payer & { readonly confirmations: number; readonly block: string | null }) =>
    `${who} gives ${payer} a bike`,
  undo: (who: ProcessId, { payer }: Undone) => `${who} loses the payment of ${payer}`,
  regain: (who: ProcessId, { payer }: Payer) => `${who} has the payment of ${payer} again`,
};

/** `proofOfWork` is the mining timer. The others are the user's prompts. */
type Local = 'proofOfWork' | 'mine' | 'pay' | 'attack' | 'spendAgain';
export type NodeEvent = EventsOf<typeof messages> | { [Type in Local]: { readonly type: Type } }[Local];
export type Of<Type extends NodeEvent['type']> = Extract<NodeEvent, { type: Type }>;
export type BlocksEvent = Of<'Publish' | 'Relay' | 'Chain'>;
export const { send, step, stepsIn, lastStep, detailOf } = vocabularyOf(messages, steps);
