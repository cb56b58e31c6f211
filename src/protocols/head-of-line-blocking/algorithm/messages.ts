/** What browser and server send each other, and the steps that they record. */
import { count, type EventsOf, listOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

export type Version = 'http1' | 'http2' | 'http3';

export const VERSIONS: Readonly<Record<Version, string>> = { http1: 'HTTP/1.1', http2: 'HTTP/2', http3: 'HTTP/3' };

/** `load` counts the pages that one browser has begun to load, from 1. */
type Page = { readonly load: number };
/** `incarnation`: how often the server had started before. Its connections do not outlive a crash. */
type Connection = Page & { readonly incarnation: number };
/** Asks for resources over one connection; the document of a page is resource 0. */
export type Get = Page & {
  readonly version: Version;
  readonly connection: number;
  readonly resources: readonly number[];
};
/** A place in one ordered stream of bytes: a connection in HTTP/1.1 and HTTP/2, one resource in HTTP/3. */
type Place = { readonly stream: number; readonly seq: number };
/** Piece `index` of `of`, from 0. */
type Piece = { readonly resource: number; readonly index: number };
export type Data = Connection & Place & Piece & { readonly of: number };

export const messages = {
  Get: message<Get>({
    tone: 'seeking',
    caption: ({ resources }) => `get ${resources[0] === 0 ? 'page' : rangeOf(resources)}`,
  }),
  /** The request has come and need not be sent again. */
  GetAck: message<Connection & { readonly resources: readonly number[] }>({
    reply: true,
    caption: () => 'got it',
    routine: () => true,
  }),
  Data: message<Data>({
    tone: 'leading',
    caption: ({ resource, index }) => `${resource === 0 ? 'page' : `resource ${resource}`}, part ${index + 1}`,
  }),
  Ack: message<Connection & Place>({ reply: true, caption: () => 'ack', routine: () => true }),
};

type Resources = Page & { readonly resources: readonly number[] };
/** `behind`: the responses that are ready, but wait for the slow one in its pipeline. */
export type Slow = Page & { readonly client: ProcessId; readonly resource: number; readonly behind: readonly number[] };
/** `awaited`: the resource whose response is due on this connection. */
export type MixUp = Page & { readonly resource: number; readonly awaited: number };

export const steps = {
  discover: (who: ProcessId, { resources }: Resources) => `${who} needs ${resourceText(resources)}`,
  request: (who: ProcessId, { resources, connection }: Resources & { readonly connection: number }) =>
    `${who} asks for ${resourceText(resources)} over connection ${connection}`,
  hold: (who: ProcessId, { missing, ...piece }: Page & Piece & { readonly missing: Place }) =>
    `${who} holds ${pieceText(piece)} back: stream ${missing.stream} is stopped at packet ${missing.seq + 1}`,
  duplicate: (who: ProcessId, piece: Page & Piece) => `${who} has ${pieceText(piece)} already`,
  /** `expected`: the index that comes next in this resource. */
  deliver: (who: ProcessId, piece: Page & Piece & { readonly expected: number }) => `${who} uses ${pieceText(piece)}`,
  complete: (who: ProcessId, { resource }: Page & { readonly resource: number; readonly of: number }) =>
    `${who} has all of ${resourceText([resource])}`,
  'give-up': (who: ProcessId, { complete }: Page & { readonly complete: number }) =>
    `${who} gives up the page with ${count(complete, 'resource')} complete`,
  'declare-lost': (who: ProcessId, piece: Piece) => `${who} considers ${pieceText(piece)} lost and sends it again`,
  prepare: (who: ProcessId, { resource, client }: Slow) =>
    `${who} begins to prepare resource ${resource} for ${client}`,
  ready: (who: ProcessId, { resource, client }: Slow) => `${who} has resource ${resource} ready for ${client}`,
  'mix-up': (who: ProcessId, { resource, awaited }: MixUp) =>
    `${who} takes data of resource ${resource} for resource ${awaited}`,
};

function pieceText({ resource, index }: Piece): string {
  return `piece ${index + 1} of ${resourceText([resource])}`;
}

function resourceText(resources: readonly number[]): string {
  if (resources.length === 1) return resources[0] === 0 ? 'the document' : `resource ${resources[0]}`;
  return `resources ${listOf(resources.map(String))}`;
}

/** `1–8`, where none is left out. */
function rangeOf(resources: readonly number[]): string {
  const [first = 0, last = first] = [resources[0], resources.at(-1)];
  return resources.length > 2 && last - first === resources.length - 1 ? `${first}–${last}` : resources.join(' ');
}

export type HttpEvent = EventsOf<typeof messages>;
export type Of<Type extends HttpEvent['type']> = Extract<HttpEvent, { type: Type }>;
export const { send, step, messageOf, messageAt, stepOf, stepAt, stepsIn } = vocabularyOf(messages, steps);
