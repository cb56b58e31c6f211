/** A client computes the owner of a key from the members that it last heard of, and asks that server directly. */
import { type ClientState, retryingClient } from '../../../core/sim/define.ts';
import { type messages, send } from './messages.ts';
import { type HashingInput, isController, setupOf } from './options.ts';
import { type Change, hashOf, ownerAmong } from './placement.ts';

type Memory = ReturnType<typeof setupOf>;

/** A newer list of members is worth another try at once. With any other the client waits for its timeout. */
const onMembers = {
  isAnswer: () => false,
  redirects: ({ epoch }: Change, { memory }: ClientState<Memory>) => epoch > memory.change.epoch,
  learn: ({ memory }: ClientState<Memory>, change: Change) =>
    change.epoch > memory.change.epoch ? { ...memory, change } : memory,
};

export const client = retryingClient<Memory, typeof messages>({
  memory: (input) => setupOf({ ...input, options: input.options as HashingInput['options'] }), // the protocol's options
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
