/** A QuickJS instance with one untrusted module loaded: calls the guest, and aborts what the guest cannot stop (docs/dev/adr/sandbox.md). */
import { newQuickJSWASMModuleFromVariant, type QuickJSHandle, type QuickJSWASMModule } from 'quickjs-emscripten-core';
import { present } from '../../core/base/assert.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { BootRequest, CallFailure, Failure, Guest, LoadRequest, ModuleReport } from '../shared/calls.ts';
import { MAX_MESSAGE_LENGTH } from '../shared/limits.ts';
import { STATUS } from '../shared/mailbox-layout.ts';
import {
  type HandlerInput,
  type HandlerResult,
  handleRequest,
  isFailure,
  readFailure,
  readOutputs,
} from './exchange.ts';
import { type CallResult, Realm } from './realm.ts';

/** A backstop for work that the meter misses: a call is aborted after this many polls by QuickJS. */
const MAX_POLLS = 60;
/** How long one call may block a page, in real time. The step limit takes far less, even on a slow phone. */
const TIMEOUT_MS = 1500;
/** After one timeout. Code that has blocked the page once is likely to do so again. */
const SHORT_TIMEOUT_MS = 50;

export const REGEXP_TOO_LONG = 'this regular expression tries for too long';
export const OUT_OF_MEMORY = 'out of memory';

/** What a page provides so that code cannot block it. */
export interface PageTime {
  /** Real time, in ms. */
  now(): number;
  /** Resolves after the page has had a chance to render. */
  pause(): Promise<void>;
}

let quickjs: QuickJSWASMModule | undefined;
let page: PageTime | undefined;
let spareRealm: Realm | undefined;

/**
 * Must be awaited before the first `Interpreter` is created. With `time`, a call that takes far longer than its counted
 * work is aborted. Correctly counted code never gets there, so runs stay the same everywhere.
 */
export async function loadInterpreter(time?: PageTime): Promise<void> {
  page = time;
  const { default: variant } = await import('@jitl/quickjs-singlefile-browser-release-sync');
  quickjs ??= await newQuickJSWASMModuleFromVariant(variant);
  if (time === undefined || spareRealm !== undefined) return;
  const realm = new Realm(quickjs);
  spareRealm = realm;
  await time.pause();
  // If it was taken during the pause, it has been started already.
  realm.start();
  await time.pause();
}

function takeRealm(): Realm {
  const realm = spareRealm ?? new Realm(present(quickjs, 'interpreter: loadInterpreter comes first'));
  spareRealm = undefined;
  return realm;
}

export interface ModuleSource extends LoadRequest {
  /** The module, rewritten to count its steps. */
  readonly metered: string;
}

/** What the guest returned from a handler; undefined if the effects are in the mailbox. `Interpreter.resultOf` reads it. */
export type RawResult = string | undefined;

/** `trusted`: the call runs no untrusted code, or replays a handler that is known to end. It is never timed out. */
export type CallMode = 'guarded' | 'trusted';

/** A call throws if it is aborted from outside, or runs out of memory. The interpreter must then be discarded. */
export class Interpreter {
  /** What the module contains, or why it could not be loaded. */
  readonly report: ModuleReport | Failure;
  private readonly realm = takeRealm();
  private readonly guest = this.realm.start();
  private readonly functions = new Map<keyof Guest, QuickJSHandle>();
  private timeoutMs = TIMEOUT_MS;
  private mode: CallMode = 'guarded';
  private startedAt = 0;
  private polls = 0;
  /** undefined unless a regular expression is matching. */
  private pollsInMatch: number | undefined;

  /** `pick` returns a random index below `count`. */
  constructor(source: ModuleSource, pick: (seed: number, address: string, count: number) => number) {
    this.realm.hooks = {
      pick,
      shouldInterrupt: () => this.shouldInterrupt(),
      isOverdue: () => this.isOverdue(),
      beginMatch: () => {
        this.pollsInMatch = 0;
      },
      wasPolled: () => (this.pollsInMatch ?? 0) > 0,
      endMatch: () => {
        this.pollsInMatch = undefined;
      },
    };
    this.report = this.load(source);
  }

  private shouldInterrupt(): boolean {
    // The first poll may be a coincidence: see `guest/realm/regexps.ts`.
    if (this.pollsInMatch !== undefined) return ++this.pollsInMatch > 1;
    return (this.mode === 'guarded' && ++this.polls > MAX_POLLS) || this.isOverdue();
  }

  private isOverdue(): boolean {
    if (page === undefined || this.mode === 'trusted' || page.now() - this.startedAt < this.timeoutMs) return false;
    this.timeoutMs = SHORT_TIMEOUT_MS;
    return true;
  }

  private load({ metered, bindings, topFunctions, isPlain }: ModuleSource): ModuleReport | Failure {
    const { context } = this.realm;
    this.begin('guarded');
    const exports = `export { ${[...bindings, '__lcSteps'].join(', ')} };`;
    const module = context.evalCode(`${metered}\n${exports}`, 'module', { type: 'module' });
    if (module.error !== undefined) return this.takeError(module.error);
    const request = context.newString(JSON.stringify({ bindings, topFunctions, isPlain } satisfies LoadRequest));
    const result = context.callFunction(this.functionOf('load'), context.undefined, request, module.value);
    for (const handle of [module.value, request]) handle.dispose();
    if (result.error !== undefined) return this.takeError(result.error);
    const text = result.value.consume((handle) => context.getString(handle));
    return isFailure(text) ? readFailure(text) : JSON.parse(text);
  }

  call(name: keyof Guest, request: string, mode: CallMode): string {
    const { context } = this.realm;
    const guestFunction = this.functionOf(name);
    this.begin(mode);
    const argument = context.newString(request);
    const result = context.callFunction(guestFunction, context.undefined, argument);
    argument.dispose();
    return this.takeText(result);
  }

  /** Starts a process. */
  boot(request: BootRequest, mode: CallMode): RawResult {
    this.realm.mailbox.clear();
    return this.afterHandler(this.call('boot', JSON.stringify(request), mode));
  }

  /** Runs a handler of the process in `slot`. */
  handle(slot: number, input: HandlerInput, mode: CallMode): RawResult {
    const { mailbox } = this.realm;
    mailbox.clear();
    if (!mailbox.write(slot, input)) return this.afterHandler(this.call('handle', handleRequest(slot, input), mode));
    const guestFunction = this.functionOf('handleMailbox');
    this.begin(mode);
    const result = this.realm.callDirectly(guestFunction);
    return result === undefined ? undefined : this.afterHandler(this.takeText(result));
  }

  /** Must come before the next call. A replay skips it. `peers` are the recipients of a broadcast. */
  resultOf(raw: RawResult, peers: readonly ProcessId[]): HandlerResult | CallFailure {
    const { mailbox } = this.realm;
    if (raw !== undefined && isFailure(raw)) return readFailure(raw);
    const { outputs, length } = raw === undefined ? mailbox.readOutputs(peers) : readOutputs(raw);
    return { outputs, length, changed: mailbox.changed, effort: mailbox.effort };
  }

  /** Whether any handler has read `node.now` since the last call. */
  takeClockRead(): boolean {
    return this.realm.mailbox.takeClockRead();
  }

  private afterHandler(text: string): RawResult {
    const { mailbox } = this.realm;
    if (mailbox.status === STATUS.json) return text;
    if (mailbox.status === STATUS.mailboxAndNewWords) mailbox.addWords(JSON.parse(text));
    return undefined;
  }

  private functionOf(name: keyof Guest): QuickJSHandle {
    const cached = this.functions.get(name);
    if (cached !== undefined) return cached;
    const handle = this.realm.context.getProp(this.guest, name);
    this.functions.set(name, handle);
    return handle;
  }

  private begin(mode: CallMode): void {
    this.mode = mode;
    this.startedAt = page?.now() ?? 0;
    this.polls = 0;
    this.pollsInMatch = undefined;
  }

  private takeText({ value, error }: CallResult): string {
    if (value === undefined) {
      const { message } = this.takeError(present(error, 'interpreter: neither value nor error'));
      throw new Error(this.pollsInMatch === undefined ? message : REGEXP_TOO_LONG);
    }
    const text = this.realm.context.getString(value);
    value.dispose();
    if (isFailure(text) && readFailure(text).message === OUT_OF_MEMORY) throw new Error(OUT_OF_MEMORY);
    return text;
  }

  private takeError(handle: QuickJSHandle): Failure {
    const error: unknown = this.realm.context.dump(handle);
    handle.dispose();
    const { message, stack } = Object(error) as { readonly message?: unknown; readonly stack?: unknown };
    const [, line] = /module:(\d+)/.exec(String(stack)) ?? [];
    return { message: String(message ?? error).slice(0, MAX_MESSAGE_LENGTH), line: Number(line ?? 0) };
  }

  dispose(): void {
    for (const handle of this.functions.values()) handle.dispose();
    this.realm.dispose();
  }
}
