/** Reads a line of a program's standard output as one of Maelstrom's messages. */
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { abridged } from '../../../core/base/words.ts';
import type { Json } from '../../../core/model/scenario.ts';
import { isJsonObject, parseExact, stringifyExact } from '../exact-json.ts';
import { isTooDeep, MAX_DEPTH, MAX_LINE_CHARACTERS } from '../limits.ts';
import type { Complaint } from '../mistake.ts';

export type Message = {
  /** A node may name another process here, as when it forwards a client's request to the leader. */
  readonly src: string;
  readonly dest: string;
  readonly body: Json;
  /** The message as JSON, in the program's own spelling. */
  readonly line: string;
};

const REQUIRED_KEYS = ['src', 'dest', 'body'];

export function messageOf(src: string, dest: string, body: Json): Message {
  return { src, dest, body, line: stringifyExact({ src, dest, body }) };
}

/** The returned line has no `id`: the network assigns it. */
export function readMessage(line: string, processes: ReadonlySet<string>): Result<Message, Complaint> {
  const refuse = (kind: Complaint['kind'], detail: string) => fail({ kind, detail, line });
  if (line.length > MAX_LINE_CHARACTERS)
    return refuse('flood', `printed a line of more than ${MAX_LINE_CHARACTERS} characters`);
  const message = jsonOf(line);
  if (message === undefined)
    return refuse(
      'not-json',
      `printed ${line.trim() === '' ? 'an empty line' : 'a line that is not JSON'} on standard output`,
    );
  if (!isJsonObject(message))
    return refuse('not-a-message', 'printed a line that is not a JSON object on standard output');
  if (isTooDeep(message))
    return refuse('not-a-message', `sent a message with more than ${MAX_DEPTH} levels of nesting`);
  const missing = REQUIRED_KEYS.find((key) => !Object.hasOwn(message, key));
  if (missing !== undefined) return refuse('not-a-message', `sent a message without "${missing}"`);
  const extra = Object.keys(message).find((key) => key !== 'id' && !REQUIRED_KEYS.includes(key));
  if (extra !== undefined) return refuse('not-a-message', `sent a message with ${quoted(extra)} outside its "body"`);
  const { src = null, dest = null, body = null, id } = message;
  if (typeof src !== 'string' || !processes.has(src))
    return refuse('wrong-src', `sent a message whose "src" is ${quoted(src)} instead of its own name`);
  if (typeof dest !== 'string' || !processes.has(dest))
    return refuse(
      'wrong-dest',
      `sent a message whose "dest" is ${quoted(dest)}, which is not a node, client or service`,
    );
  if (!dest.startsWith('n') && !isJsonObject(body))
    return refuse('not-a-message', `sent ${dest} a message whose "body" is not an object`);
  return ok(id === undefined ? { src, dest, body, line: line.trim() } : messageOf(src, dest, body));
}

function jsonOf(line: string): Json | undefined {
  try {
    return parseExact(line);
  } catch {
    return undefined;
  }
}

function quoted(value: Json): string {
  return abridged(stringifyExact(value), 40);
}
