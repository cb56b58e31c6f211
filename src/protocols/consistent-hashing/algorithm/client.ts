/** A client computes the owner of a key from the members that it last heard of, and asks that server directly. */
import { type ClientState, type RuleChanges, retryingClient, rulesOver } from '../../toolkit.ts';
import { type messages, send } from './messages.ts';
import { type HashingInput, isController, setupOf } from './options.ts';
import { type Change, hashOf, ownerAmong } from './placement.ts';

type Memory = ReturnType<typeof setupOf> & { readonly rules: RuleChanges };

const rule = rulesOver(({ rules }: Memory) => rules, {
  epoch: ['number', 'the epoch in the message'],
  myEpoch: ['number', 'the epoch of this client’s list of members', ({ change }) => change.epoch],
});

export const membersAreNew = rule('members-are-new', {
  says: 'It takes the list if that is newer, and asks again at once. Otherwise it waits for its timeout.',
  source: 'Lightcone',
  facts: ['epoch', 'myEpoch'],
  is: 'epoch > myEpoch',
});

const onMembers = {
  isAnswer: () => false,
  redirects: (change: Change, { memory }: ClientState<Memory>) => membersAreNew(memory, change),
  learn: ({ memory }: ClientState<Memory>, change: Change) =>
    membersAreNew(memory, change) ? { ...memory, change } : memory,
};

export const client = retryingClient<Memory, typeof messages>({
  // The options are those of this protocol.
  memory: (input) => ({
    ...setupOf({ ...input, options: input.options as HashingInput['options'] }),
    rules: input.rules,
  }),
  ask({ memory, request, tries, redirects, servers }, { op, key, value = '' }) {
    const owner = ownerAmong(memory.placement, memory.change.after)(hashOf(key));
    // A server that was removed and switched off cannot tell of the change.
    const controllers = tries > 1 && redirects === 0 ? servers.filter(isController) : [];
    return [
      op === 'read' ? send(owner, 'Read', { request, key }) : send(owner, 'Write', { request, key, value }),
      ...controllers.map((to) => send(to, 'GetMembers', null)),
    ];
  },
  replies: { Value: { result: ({ value }) => value }, Ack: {}, NotHere: onMembers, Members: onMembers },
});
