/** When the server may begin a response: once it is prepared, and in a pipeline after those before it. */
import { type ProcessId, type Reaction, rulesOver, startTimer } from '../../toolkit.ts';
import { type Data, type Slow, step, type Version } from './messages.ts';
import { type HttpInput, SLOW_RESOURCE } from './options.ts';

/** One resource on its way to one browser; `index` is the piece that goes next. */
export interface Response extends Pick<Data, 'load' | 'stream' | 'resource' | 'index'> {
  readonly client: ProcessId;
  readonly connection: number;
}

interface Pending extends Response {
  readonly isReady: boolean;
  /** The resources before it in its pipeline. */
  readonly after: readonly number[];
}

export interface Responses extends Pick<HttpInput, 'options' | 'rules'> {
  /** In turn: the first sends next and goes to the end. */
  readonly responses: readonly Response[];
  /** Responses that may not begin yet. */
  readonly pending: readonly Pending[];
}

type Page = Pick<Slow, 'client' | 'load'>;
export type Ready = Page & { readonly type: 'ready' };

const rule = rulesOver(({ rules }: Responses) => rules, {
  earlier: ['number', 'the earlier responses of its connection that are not fully sent'],
});

export const mayRespond = rule('may-respond', {
  says: 'All earlier responses of its connection are sent.',
  source: 'RFC 9112 §9.3.2',
  facts: ['earlier'],
  is: 'earlier = 0',
});

/** Takes the responses to the requests of one message. With HTTP/1.1, several of them are a pipeline. */
export function admit<State extends Responses>(
  state: State,
  fresh: readonly Response[],
  version: Version,
): Reaction<State> {
  const { slowResponse } = state.options;
  const added = fresh.map((response, place) => ({
    ...response,
    isReady: slowResponse === 0 || response.resource !== SLOW_RESOURCE,
    after: version === 'http1' ? fresh.slice(0, place).map(({ resource }) => resource) : [],
  }));
  const next = release({ ...state, pending: [...state.pending, ...added] });
  const slow = added.find(({ isReady }) => !isReady);
  if (slow === undefined) return [next, []];
  const { client, load } = slow;
  return [next, [step('prepare', slowOf(next, slow)), startTimer('ready', slowResponse, { client, load }, client)]];
}

export function handleReady<State extends Responses>(state: State, page: Ready): Reaction<State> {
  const pending = state.pending.map((one) => (isOf(page, one) ? { ...one, isReady: true } : one));
  return [release({ ...state, pending }), [step('ready', slowOf(state, page))]];
}

/** Begins every response that may begin now. */
export function release<State extends Responses>(state: State): State {
  const unsent = [...state.responses, ...state.pending];
  const free = state.pending.filter((response) => {
    const { isReady, after } = response;
    if (!isReady || after.length === 0) return isReady;
    return mayRespond(state, {
      earlier: unsent.filter((one) => isOf(response, one) && after.includes(one.resource)).length,
    });
  });
  return {
    ...state,
    responses: [...state.responses, ...free],
    pending: state.pending.filter((one) => !free.includes(one)),
  };
}

function slowOf({ pending }: Responses, page: Page): Slow {
  const behind = pending.filter((one) => isOf(page, one) && one.after.includes(SLOW_RESOURCE));
  return {
    client: page.client,
    load: page.load,
    resource: SLOW_RESOURCE,
    behind: behind.map(({ resource }) => resource),
  };
}

function isOf(page: Page, { client, load }: Response): boolean {
  return client === page.client && load === page.load;
}
