/**
 * The one door to QuickJS: an interpreter with a stranger's module in it, called with text and answering with text.
 * It reaches nothing outside, and what runs in it is stopped after a counted number of steps (docs/adr/0019).
 */
import { newQuickJSWASMModuleFromVariant, type QuickJSHandle, type QuickJSWASMModule } from 'quickjs-emscripten-core';
import { present } from '../base/assert.ts';
import type { ProcessId } from '../sim/scenario.ts';
import { type Done, type Happening, inWords } from './exchange.ts';
import { TOLD } from './mailbox-layout.ts';
import { Realm, type Result } from './realm.ts';

/**
 * The module counts its own steps (meter.ts). For what it cannot count, such as a regular expression that tries for ever,
 * QuickJS asks after each 10,000 jumps whether to go on.
 */
const MOST_TURNS = 60;

export type GuestFunction =
  | 'addNode'
  | 'boot'
  | 'handle'
  | 'save'
  | 'restore'
  | 'show'
  | 'copy'
  | 'keep'
  | 'ask'
  | 'clockWasRead'
  | 'act';

/** The handler, or the claim, was ended from outside: too many steps, or too much memory. */
export class Stopped extends Error {}

let quickjs: QuickJSWASMModule | undefined;

/** Real ms that one handler may hold up a page: far more than its steps take on a slow phone. */
const TIMEOUT_MS = 1500;
/** What has held up the page once will do so again. */
const SHORT_TIMEOUT_MS = 50;

/** Of a page, which must not be held up. */
export interface PageTime {
  now(): number;
  /** Lets it draw. */
  pause(): Promise<void>;
}

let page: PageTime | undefined;
let spare: Realm | undefined;

/**
 * To be awaited before the first `Interpreter`. By `time` whatever takes far longer than its count says is stopped all the same;
 * nothing that was counted well ever is, so a run stays the same everywhere.
 */
export async function loadInterpreter(time?: PageTime): Promise<void> {
  page = time;
  const { default: variant } = await import('@jitl/quickjs-singlefile-browser-release-sync');
  quickjs ??= await newQuickJSWASMModuleFromVariant(variant);
  if (time === undefined || spare !== undefined) return;
  const next = new Realm(quickjs);
  spare = next;
  await time.pause();
  // Taken meanwhile, it was finished by whoever took it.
  void next.functions;
  await time.pause();
}

function takeRealm(): Realm {
  const realm = spare ?? new Realm(present(quickjs, 'interpreter: loadInterpreter comes first'));
  spare = undefined;
  // Whole before a timeout counts.
  void realm.functions;
  return realm;
}

export interface ModuleSource {
  readonly code: string;
  /** The code as it runs: it counts its steps. */
  readonly counted: string;
  readonly bindings: readonly string[];
  readonly topFunctions: ReadonlySet<string>;
  /** Objects are what can be seen of them: to read a field runs no code, and none has a private one. */
  readonly isPlain: boolean;
}

export class Interpreter {
  /** What `setup` says of the module: JSON, or `!` and what is wrong. */
  readonly description: string;
  private readonly realm = takeRealm();
  private readonly called = new Map<string, QuickJSHandle>();
  private turns = 0;
  private began = 0;
  private timeoutMs = TIMEOUT_MS;
  /** A regular expression is at work. */
  private searches = false;
  private mostTurns = MOST_TURNS;

  /** `pick`: the place of one of `count` that is picked by chance. */
  constructor(source: ModuleSource, pick: (seed: number, address: string, count: number) => number) {
    this.realm.hooks = {
      // The count of an expression begins with its search, so it ends at the same point every time.
      interrupts: () => this.searches || ++this.turns > this.mostTurns || this.isLate(),
      pick,
      searches: (begins) => {
        this.searches = begins;
      },
      isLate: () => this.isLate(),
    };
    this.description = this.readModule(source);
  }

  private isLate(): boolean {
    // What is known to end was looked at when it first ran.
    if (page === undefined || this.mostTurns !== MOST_TURNS || page.now() - this.began < this.timeoutMs) return false;
    this.timeoutMs = SHORT_TIMEOUT_MS;
    return true;
  }

  private readModule({ counted, bindings, topFunctions, isPlain }: ModuleSource): string {
    const { context, functions } = this.realm;
    this.began = page?.now() ?? 0;
    const module = context.evalCode(`${counted}\nexport { ${[...bindings, '__lcSteps'].join(', ')} };`, 'module', {
      type: 'module',
    });
    if (module.error !== undefined) return `!${JSON.stringify(this.errorOf(module.error))}`;
    const text = context.newString(JSON.stringify({ bindings, top: [...topFunctions], plain: isPlain }));
    const setup = context.getProp(functions, 'setup');
    const result = context.callFunction(setup, context.undefined, text, module.value);
    for (const handle of [module.value, text, setup]) handle.dispose();
    if (result.error !== undefined) return `!${JSON.stringify(this.errorOf(result.error))}`;
    const description = context.getString(result.value);
    result.value.dispose();
    return description;
  }

  /** `unbounded`: it is known to end. */
  call(name: GuestFunction, text: string, unbounded = false): string {
    const { context } = this.realm;
    const guest = this.functionOf(name);
    this.begin(unbounded);
    const argument = context.newString(text);
    const result = context.callFunction(guest, context.undefined, argument);
    argument.dispose();
    return this.answerOf(result);
  }

  /** Runs a handler of the process in `slot`. What it did lies on the mailbox, or is told as text: `readDone`. */
  handle(slot: number, happening: Happening, unbounded = false): string | undefined {
    const { mailbox } = this.realm;
    mailbox.clear();
    if (!mailbox.lay(slot, happening)) return this.run('handle', `[${slot},${inWords(happening)}`, unbounded);
    const guest = this.functionOf('act');
    this.begin(unbounded);
    const result = this.realm.call(guest);
    return result === undefined ? undefined : this.doneOf(this.answerOf(result));
  }

  /** The same where a process starts, or is told in words what happens. */
  run(name: 'boot' | 'handle', text: string, unbounded = false): string | undefined {
    this.realm.mailbox.clear();
    return this.doneOf(this.call(name, text, unbounded));
  }

  /** What a handler did, where it lies on the mailbox. */
  done(peers: readonly ProcessId[]): Done {
    return this.realm.mailbox.read(peers);
  }

  private doneOf(answer: string): string | undefined {
    const { mailbox } = this.realm;
    if (mailbox.told === TOLD.text) return answer;
    if (mailbox.told === TOLD.numbersAndNews) mailbox.learn(answer);
    return undefined;
  }

  private functionOf(name: GuestFunction): QuickJSHandle {
    const known = this.called.get(name);
    if (known !== undefined) return known;
    const made = this.realm.context.getProp(this.realm.functions, name);
    this.called.set(name, made);
    return made;
  }

  private begin(unbounded: boolean): void {
    this.turns = 0;
    this.began = page?.now() ?? 0;
    this.searches = false;
    this.mostTurns = unbounded ? Number.POSITIVE_INFINITY : MOST_TURNS;
  }

  private answerOf({ value, error }: Result): string {
    if (value === undefined) {
      const [message] = this.errorOf(present(error, 'interpreter: neither value nor error'));
      throw new Stopped(this.searches ? SEARCHES : message);
    }
    const answer = this.realm.context.getString(value);
    value.dispose();
    if (OUT_OF_MEMORY.test(answer)) throw new Stopped('out of memory');
    return answer;
  }

  dispose(): void {
    for (const handle of this.called.values()) handle.dispose();
    this.realm.dispose();
  }

  private errorOf(handle: QuickJSHandle): readonly [message: string, line: number] {
    const error: unknown = this.realm.context.dump(handle);
    handle.dispose();
    const { message, stack } = Object(error) as { readonly message?: unknown; readonly stack?: unknown };
    const [, line] = /module:(\d+)/.exec(String(stack)) ?? [];
    return [String(message ?? error).slice(0, 300), Number(line ?? 0)];
  }
}

/** What a regular expression is stopped with: it would be again. */
export const SEARCHES = 'this regular expression tries for too long';

const OUT_OF_MEMORY = /^!\["out of memory"/;
