/** The resource that the lease protects: one value, and the check that it makes itself, whatever a writer believes. */
import { type Reaction, type RuleChanges, reducer, rulesOver } from '../../toolkit.ts';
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
  readonly isIdempotent: boolean;
  readonly rules: RuleChanges;
}

type Next = Reaction<ResourceContext>;

const EMPTY: ResourceStable = { version: 0, value: 0, token: 0, number: 0, wrote: false };

const rule = rulesOver(({ rules }: ResourceContext) => rules, {
  token: ['number', 'the token in the message'],
  update: ['number', 'the number of this update; a holder counts from 1 in each lease'],
  isWrite: ['condition', 'whether the message is a write'],
  versionRead: ['number', 'the version that the writer has read'],
  highestToken: ['number', 'the highest token that the resource has noted, or 0', ({ token }) => token],
  lastUpdate: ['number', 'the highest update that it has noted with that token', ({ number }) => number],
  version: ['number', 'the number of writes that the resource has accepted', ({ version }) => version],
});

/** Tokens first, then the holder's own numbering: negative where `shown` is older than what was shown before. */
function age(context: ResourceContext, shown: { readonly token: number; readonly number: number }): number {
  return shown.token === context.token ? shown.number - context.number : shown.token - context.token;
}

export const isCurrentToken = rule('current-token', {
  says: 'With check=token: the token is not lower than one it has seen. Within one token, updates keep their order.',
  source: 'After Kleppmann, figure 8-5',
  facts: ['token', 'highestToken', 'update', 'lastUpdate', 'isWrite'],
  is: 'token > highestToken or token = highestToken and update >= lastUpdate',
});

/** Otherwise an older holder could still write, and the reader would overwrite what it has not seen. */
export const readCounts = rule('read-counts', {
  says: 'A read raises the highest token too.',
  source: 'After Kleppmann, figure 8-5, which has only writes',
  is: 'true',
});

function serveFetch(context: ResourceContext, { from, payload }: Of<'Fetch'>): Next {
  const { token, number } = payload;
  const accepted = context.check === 'version' || isCurrentToken(context, { token, update: number, isWrite: false });
  const { version, value } = context;
  const answered = send(from, 'Value', { token, number, accepted, version, value });
  const next =
    accepted && age(context, payload) > 0 && readCounts(context)
      ? { ...context, token, number, wrote: false }
      : context;
  return [next, [step('read', { client: from, token, version, accepted }), answered]];
}

export const isCurrentVersion = rule('current-version', {
  says: 'With check=version: nothing was written since the writer read.',
  source: 'Vitillo, Understanding Distributed Systems, “Lease”',
  facts: ['versionRead', 'version', 'token', 'highestToken'],
  is: 'versionRead = version',
});

function serveWrite(context: ResourceContext, { from, payload }: Of<'Write'>): Next {
  const { token, number, seen, value } = payload;
  // The same write once more, doubled by the network: it has been done.
  if (age(context, payload) === 0 && context.wrote)
    return [context, [send(from, 'Written', { token, number, accepted: true })]];
  const accepted =
    context.check === 'token'
      ? isCurrentToken(context, { token, update: number, isWrite: true })
      : isCurrentVersion(context, { versionRead: seen, token });
  const unchanged = context.isIdempotent && value === context.value;
  const told = {
    client: from,
    token,
    seen,
    version: context.version,
    value,
    accepted,
    ...(unchanged && { unchanged }),
  };
  const effects = [step('write', told), send(from, 'Written', { token, number, accepted })];
  if (!accepted) return [context, effects];
  const newest = age(context, payload) < 0 ? context : { ...context, token, number, wrote: true };
  return [{ ...newest, version: context.version + 1, value }, effects];
}

export const keepsHighestToken = rule('keeps-highest-token', {
  says: 'The resource’s highest token stays on disk, with the value.',
  source: 'Kleppmann, chapter 8, “Fencing tokens”',
  is: 'true',
});

export function stableResource(context: ResourceContext): Partial<ResourceStable> {
  const { version, value, token, number, wrote } = context;
  return keepsHighestToken(context) ? { version, value, token, number, wrote } : { version, value };
}

export const resourceMachine = reducer<ResourceContext, ResourceEvent>({
  id: 'resource',
  create: ({ options, rules }: LeaseInput) => ({
    ...EMPTY,
    check: options.check,
    isIdempotent: options.update === 'idempotent',
    rules,
  }),
  on: { Fetch: serveFetch, Write: serveWrite },
});
