/**
 * A QuickJS instance with the guest in it, but no untrusted module yet. Creating one takes longer than loading most
 * modules, so a page does it in advance, in two phases.
 */

import { GUEST_SOURCE } from 'virtual:guest-source';
import {
  type JSContextPointer,
  type JSValueConstPointerPointer,
  type JSValuePointer,
  Lifetime,
  type QuickJSContext,
  type QuickJSFFI,
  type QuickJSHandle,
  type QuickJSRuntime,
  type QuickJSWASMModule,
} from 'quickjs-emscripten-core';
import { present } from '../../core/base/assert.ts';
import type { Host } from '../shared/calls.ts';
import { MAILBOX_CELLS, STATUS } from '../shared/mailbox-layout.ts';
import { Mailbox } from './mailbox.ts';

/** Enough for the states of all processes at several moments, and for a handler's temporary objects. */
const MEMORY_BYTES = 48 * 1024 * 1024;
/** Allows about 300 nested calls. The native stack of every engine can hold that many. */
const STACK_BYTES = 64 * 1024;

/** The callbacks of whoever uses the realm. */
export interface Hooks extends Omit<Host, 'mailbox'> {
  /** QuickJS polls this after every 10,000 jumps and calls, or steps of one regular expression. */
  shouldInterrupt(): boolean;
}

/** Exactly one of the two is set. */
export interface CallResult {
  readonly value?: QuickJSHandle | undefined;
  readonly error?: QuickJSHandle | undefined;
}

const NO_ARGUMENTS = 0 as JSValueConstPointerPointer;

export class Realm {
  readonly context: QuickJSContext;
  readonly mailbox: Mailbox;
  /** Set before any untrusted code runs. */
  hooks: Hooks | undefined;
  private readonly runtime: QuickJSRuntime;
  private readonly ffi: QuickJSFFI;
  private readonly memory: SharedMemory;
  private readonly guestExports: QuickJSHandle;
  private started: QuickJSHandle | undefined;

  /** The first phase: compiles the guest. */
  constructor(quickjs: QuickJSWASMModule) {
    this.runtime = quickjs.newRuntime();
    this.runtime.setMemoryLimit(MEMORY_BYTES);
    this.runtime.setMaxStackSize(STACK_BYTES);
    this.runtime.setInterruptHandler(() => this.hooks?.shouldInterrupt());
    this.context = this.runtime.newContext();
    this.ffi = quickjs.getFFI() as QuickJSFFI;
    this.memory = sharedMemory(this.ffi, this.context, MAILBOX_CELLS * Float64Array.BYTES_PER_ELEMENT);
    this.mailbox = new Mailbox(quickjs.getWasmMemory(), this.memory.address);
    this.guestExports = this.context.unwrapResult(this.context.evalCode(GUEST_SOURCE, 'lightcone'));
  }

  /** The second phase, unless it is done: locks the realm down. Returns the `Guest`. */
  start(): QuickJSHandle {
    if (this.started !== undefined) return this.started;
    const { context, guestExports } = this;
    const [start, host] = [context.getProp(guestExports, 'start'), this.createHost()];
    this.started = context.unwrapResult(context.callFunction(start, context.undefined, host));
    for (const handle of [start, host, guestExports]) handle.dispose();
    return this.started;
  }

  private createHost(): QuickJSHandle {
    const { context } = this;
    const boolean = (value: boolean | undefined) => (value ? context.true : context.false);
    const members: Record<keyof Host, QuickJSHandle> = {
      mailbox: this.memory.handle,
      pick: context.newFunction('pick', (seed, address, count) =>
        context.newNumber(
          present(this.hooks, 'hooks').pick(
            context.getNumber(seed),
            context.getString(address),
            context.getNumber(count),
          ),
        ),
      ),
      isOverdue: context.newFunction('isOverdue', () => boolean(this.hooks?.isOverdue())),
      beginMatch: context.newFunction('beginMatch', () => this.hooks?.beginMatch()),
      wasPolled: context.newFunction('wasPolled', () => boolean(this.hooks?.wasPolled())),
      endMatch: context.newFunction('endMatch', () => this.hooks?.endMatch()),
    };
    const host = context.newObject();
    for (const [name, handle] of Object.entries(members)) {
      context.setProp(host, name, handle);
      handle.dispose();
    }
    return host;
  }

  /**
   * Calls a function without arguments; undefined if its whole result is in the mailbox. This bypasses the library's
   * `callFunction`, which takes as long as a short handler.
   */
  callDirectly(guestFunction: QuickJSHandle): CallResult | undefined {
    const { ffi, context } = this;
    const { contextPointer } = this.memory;
    const result = ffi.QTS_Call(contextPointer, guestFunction.value, context.undefined.value, 0, NO_ARGUMENTS);
    if (this.mailbox.status === STATUS.mailbox) {
      ffi.QTS_FreeValuePointer(contextPointer, result);
      return undefined;
    }
    const error = ffi.QTS_ResolveException(contextPointer, result);
    if (error === 0) return { value: this.handleOf(result) };
    ffi.QTS_FreeValuePointer(contextPointer, result);
    return { error: this.handleOf(error) };
  }

  private handleOf(value: JSValuePointer): QuickJSHandle {
    const free = () => this.ffi.QTS_FreeValuePointer(this.memory.contextPointer, value);
    return new Lifetime(value, undefined, free) as QuickJSHandle;
  }

  dispose(): void {
    this.start().dispose();
    this.context.dispose();
    this.runtime.dispose();
  }
}

interface SharedMemory {
  readonly handle: QuickJSHandle;
  /** In the memory of the WebAssembly module. */
  readonly address: number;
  readonly contextPointer: JSContextPointer;
}

/** Creates an ArrayBuffer in the interpreter. The library does not expose its address, so this intercepts the FFI call. */
function sharedMemory(ffi: QuickJSFFI, context: QuickJSContext, length: number): SharedMemory {
  const { QTS_NewArrayBuffer: original } = ffi;
  let [address, contextPointer] = [0, 0 as JSContextPointer];
  ffi.QTS_NewArrayBuffer = (owner, buffer, size) => {
    [contextPointer, address] = [owner, buffer];
    return original(owner, buffer, size);
  };
  try {
    const handle = context.newArrayBuffer(new ArrayBuffer(length));
    return { handle, address, contextPointer };
  } finally {
    ffi.QTS_NewArrayBuffer = original;
  }
}
