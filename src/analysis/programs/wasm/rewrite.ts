/** Rewrites a valid Go module so that the host can meter it, cap its memory, leave it and resume it. */
import { HEADER, KIND, leb, type Reader, readerOf, SECTION, type Section, Writer } from './binary.ts';
import type { Exports } from './engine.ts';
import { MAX_NODE_BYTES, MAX_TABLE_ENTRIES, MIB } from './limits.ts';
import { meterWith, OP, skipType } from './meter.ts';

const PAGE_BYTES = 65536;
const FUNCTION_TYPE = 0x60;
const FUNCTION_REFERENCE = 0x70;
const HAS_MAXIMUM = 1;
const MUTABLE_I32: readonly number[] = [0x7f, 1, OP.i32, 0, OP.end];

/**
 * After `signal.Notify`, Go spins while it waits for a signal, and never reads standard input again. No signal can
 * come, so these functions return at once.
 */
const SIGNAL_WAITS: readonly string[] = ['os_signal.loop', 'os_signal.signalWaitUntilIdle'];
/** An empty Go function: no locals, pop the return address (global 0 is the stack pointer), return 0. */
const EMPTY_BODY: readonly number[] = [0, OP.getGlobal, 0, OP.i32, 8, OP.add, OP.setGlobal, 0, OP.i32, 0, OP.end];

/** `functions` has the index for each name. Throws an error with the reason if the module is not as Go writes it. */
export function rewrite(sections: readonly Section[], functions: ReadonlyMap<string, number>): Uint8Array {
  checkShape(sections);
  const globals = readerOf(sections, SECTION.global);
  // The module is valid without the two new globals, so its own code cannot refer to them.
  const fuel = globals.number();
  const replaced = new Map<number, Writer>([
    [SECTION.memory, cappedMemory(readerOf(sections, SECTION.memory))],
    [
      SECTION.global,
      new Writer()
        .add(leb(fuel + 2))
        .add(globals.rest())
        .add(MUTABLE_I32)
        .add(MUTABLE_I32),
    ],
    [SECTION.export, hostExports(functions, fuel)],
    [SECTION.code, meteredCode(sections, functions, fuel)],
  ]);
  const module = new Writer().add(HEADER);
  for (const { id, bytes } of sections) module.add([id]).sized(replaced.get(id)?.take() ?? bytes);
  return module.take();
}

/** Refuses what would run or allocate outside the limits. */
function checkShape(sections: readonly Section[]): void {
  if (sections.some(({ id }) => id === SECTION.start)) throw new Error('it has a start section');
  if (!sections.some(({ id }) => id === SECTION.export)) throw new Error('it has no exports');
  readerOf(sections, SECTION.type).list((reader) => {
    if (reader.byte() !== FUNCTION_TYPE) throw new Error('it has garbage-collected types');
    reader.list(skipType);
    reader.list(skipType);
  });
  const tables = readerOf(sections, SECTION.table);
  if (tables.number() !== 1 || tables.byte() !== FUNCTION_REFERENCE || tables.byte() > HAS_MAXIMUM)
    throw new Error('it does not have exactly one table of functions');
  if (tables.number() > MAX_TABLE_ENTRIES) throw new Error('it has too many functions');
}

function cappedMemory(memories: Reader): Writer {
  if (memories.number() !== 1 || memories.byte() > HAS_MAXIMUM)
    throw new Error('it does not have exactly one unshared 32-bit memory');
  const initial = memories.number();
  const maximum = MAX_NODE_BYTES / PAGE_BYTES;
  if (initial > maximum) throw new Error(`its global variables need more than ${MAX_NODE_BYTES / MIB} MiB`);
  return new Writer().add([1, HAS_MAXIMUM, ...leb(initial), ...leb(maximum)]);
}

function hostExports(functions: ReadonlyMap<string, number>, fuel: number): Writer {
  const named = (name: string): number[] => {
    const index = functions.get(name);
    if (index === undefined) throw new Error(`its Go runtime has no function ${name}`);
    return [KIND.function, ...leb(index)];
  };
  const exports: Record<keyof Exports, readonly number[]> = {
    memory: [KIND.memory, 0],
    fuel: [KIND.global, ...leb(fuel)],
    start: named('_rt0_wasm_wasip1'),
    poll: named('runtime.poll_oneoff'),
    dispatch: named('wasm_pc_f_loop'),
  };
  const writer = new Writer().add([Object.keys(exports).length]);
  for (const [name, target] of Object.entries(exports)) writer.text(name).add(target);
  return writer;
}

function meteredCode(sections: readonly Section[], functions: ReadonlyMap<string, number>, fuel: number): Writer {
  const imported = readerOf(sections, SECTION.import).number();
  const emptied = SIGNAL_WAITS.map((name) => functions.get(name));
  const bodies = readerOf(sections, SECTION.code).list((reader) => reader.sized());
  const meter = meterWith(fuel, fuel + 1);
  const writer = new Writer().add(leb(bodies.length));
  for (const [index, body] of bodies.entries())
    writer.sized(emptied.includes(imported + index) ? EMPTY_BODY : meter(body));
  return writer;
}
