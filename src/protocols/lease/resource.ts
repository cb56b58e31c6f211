/** The resource that the lease protects: one value, and the check that it makes itself, whatever a writer believes. */
import { type Reaction, reducer } from '../../core/sim/define.ts';
import { type Of, type ResourceEvent, send, step } from './messages.ts';
import type { LeaseInput } from './options.ts';

export interface ResourceStable {
  /** Counts accepted writes. */
  readonly version: number;
  readonly value: number;
  /** The newest token that was shown, with the number of its newest request and whether that one has written. */
  readonly token: number;
  readonly number: number;
  readonly wrote: boolean;
}

export interface ResourceContext extends ResourceStable {
  readonly check: 'token' | 'version';
  /** The flaw: whatever comes is taken. */
  readonly takesAll: boolean;
}

type Next = Reaction<ResourceContext>;

const EMPTY: ResourceStable = { version: 0, value: 0, token: 0, number: 0, wrote: false };

/** Tokens first, then the holder's own numbering: negative where `shown` is older than what was shown before. */
function age(context: ResourceContext, shown: { readonly token: number; readonly number: number }): number {
  return shown.token === context.token ? shown.number - context.number : shown.token - context.token;
}

/** A read counts too: from now on nothing older than it may write, or its writer would overwrite what it has not seen. */
function serveFetch(context: ResourceContext, { from, payload }: Of<'Fetch'>): Next {
  const { token, number } = payload;
  const older = age(context, payload) < 0;
  const accepted = context.takesAll || context.check === 'version' || !older;
  const { version, value } = context;
  const answered = send(from, 'Value', { token, number, accepted, version, value });
  const next = older || age(context, payload) === 0 ? context : { ...context, token, number, wrote: false };
  return [next, [step('read', { client: from, token, version, accepted }), answered]];
}

function serveWrite(context: ResourceContext, { from, payload }: Of<'Write'>): Next {
  const { token, number, seen, value } = payload;
  // The same write once more, doubled by the network: it has been done.
  if (age(context, payload) === 0 && context.wrote)
    return [context, [send(from, 'Written', { token, number, accepted: true })]];
  const fits = context.check === 'token' ? age(context, payload) >= 0 : seen === context.version;
  const accepted = context.takesAll || fits;
  const told = { client: from, token, seen, version: context.version, value, accepted };
  const effects = [step('write', told), send(from, 'Written', { token, number, accepted })];
  if (!accepted) return [context, effects];
  const newest = age(context, payload) < 0 ? context : { ...context, token, number, wrote: true };
  return [{ ...newest, version: context.version + 1, value }, effects];
}

export const resourceMachine = reducer<ResourceContext, ResourceEvent>({
  id: 'resource',
  create: ({ options, flaws }: LeaseInput) => ({
    ...EMPTY,
    check: options.check,
    takesAll: flaws.includes('no-check-at-store'),
  }),
  on: { Fetch: serveFetch, Write: serveWrite },
});
