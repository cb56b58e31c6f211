/** A client asks one node for the owner of a key. The node just before the key answers it directly. */
import { retryingClient } from '../../toolkit.ts';
import { sizeOf } from './identifiers.ts';
import { type messages, send } from './messages.ts';

export const client = retryingClient<undefined, typeof messages>({
  memory: () => undefined,
  ask({ id, servers, request, tries, options }, { args }) {
    const to = servers[(servers.indexOf(String(args?.node)) + tries - 1) % servers.length] ?? '';
    const key = Number(args?.key) % sizeOf(Number(options.bits));
    return [send(to, 'Lookup', { key, origin: id, purpose: 'client', request, path: [] })];
  },
  replies: { Found: { result: ({ owner }) => owner } },
});
