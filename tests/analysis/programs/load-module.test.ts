/** Tiny modules in the shape of Go's, so that the checks and the meter are tested without Go too. */
import { describe, expect, it } from 'vitest';
import { HEADER, leb } from '../../../src/analysis/programs/wasm/binary.ts';
import { hostPrograms } from '../../../src/analysis/programs/wasm/host.ts';
import { loadModule, WASI } from '../../../src/analysis/programs/wasm/load-module.ts';
import { OP } from '../../../src/analysis/programs/wasm/meter.ts';

const sized = (bytes: number[]) => [...leb(bytes.length), ...bytes];
const text = (words: string) => sized([...Buffer.from(words)]);
const section = (id: number, ...bytes: number[]) => [id, ...sized(bytes)];
const NAMES = ['_rt0_wasm_wasip1', 'runtime.poll_oneoff', 'wasm_pc_f_loop'];
const CALL = 0x10;

/** Function 0 is `random_get`. Function 1 is the entry point, and has the body `code`. */
function moduleWith({
  code = [],
  from = WASI,
  producer = 'Go cmd/compile',
  names = NAMES,
  memory = [0, 1],
  entries = 1,
  start = false,
}) {
  const empty = sized([0, OP.end]);
  return Uint8Array.from([
    ...HEADER,
    ...section(1, 2, ...[0x60, 0, 0], ...[0x60, 2, 0x7f, 0x7f, 0]),
    ...section(2, 1, ...text(from), ...text('random_get'), 0, 1),
    ...section(3, 3, 0, 0, 0),
    ...section(4, 1, 0x70, 0, ...leb(entries)),
    ...section(5, 1, ...memory),
    ...section(6, 1, 0x7f, 1, OP.i32, 0, OP.end),
    ...section(7, 0),
    ...(start ? section(8, 1) : []),
    ...section(10, 3, ...sized([0, ...code, OP.end]), ...empty, ...empty),
    ...section(0, ...text('producers'), 1, ...text('processed-by'), 1, ...text(producer), 0),
    ...section(
      0,
      ...text('name'),
      ...section(1, names.length, ...names.flatMap((name, at) => [at + 1, ...text(name)])),
    ),
  ]);
}

describe('a module that cannot run on the virtual clock', () => {
  it.each([
    ['not a WebAssembly module', new Uint8Array()],
    ['damaged or incomplete', moduleWith({}).subarray(0, 40)],
    ['component', Uint8Array.of(...HEADER.slice(0, 4), 13, 0, 1, 0)],
    ['is stripped', moduleWith({ names: [] })],
    ['GOOS=js', moduleWith({ from: 'gojs' })],
    ['TinyGo', moduleWith({ producer: 'TinyGo' })],
    ['Rust', moduleWith({ producer: 'rustc' })],
    ['not built by Go', moduleWith({ producer: 'clang', names: ['main'] })],
    ['a library', moduleWith({ names: ['_rt0_wasm_wasip1_lib'] })],
    ['no function wasm_pc_f_loop', moduleWith({ names: NAMES.slice(0, 2) })],
    ['imports "env.random_get"', moduleWith({ from: 'env' })],
    ['more than 256 MiB', moduleWith({ memory: [0, ...leb(5000)] })],
    ['unshared', moduleWith({ memory: [3, 1, 1] })],
    ['too many functions', moduleWith({ entries: 1_000_000 })],
    ['start section', moduleWith({ start: true })],
    // An empty `try` block.
    ['unsupported instruction 0x6', moduleWith({ code: [0x06, 0x40, OP.end] })],
    // Global 1 would be the fuel.
    ['damaged', moduleWith({ code: [OP.i32, 1, OP.setGlobal, 1] })],
  ])('is told why (%s), and how to run in real time', async (reason, bytes) => {
    const { error } = await loadModule(bytes);
    expect(error).toContain(reason);
    expect(error).toContain('in real time');
  });
});

describe('a module that misbehaves', () => {
  const forever = (...code: number[]) => [OP.loop, 0x40, ...code, 0x0c, 0, OP.end];
  const constants = (...values: number[]) => values.flatMap((value) => [OP.i32, ...leb(value)]);

  it.each([
    ['fills its memory for ever', forever(...constants(0, 0, 65536), OP.prefixed, 11, 0), 'endless loop'],
    ['calls the host for ever', forever(...constants(0, 0), CALL, 0), 'endless loop'],
    ['calls itself for ever', [CALL, 1], 'overflowed its stack'],
    ['passes an address outside its memory', [...constants(65536, 8), CALL, 0], 'trap'],
    ['returns', [], 'without an exit code'],
  ])('is ended if it %s', async (_, code, detail) => {
    const { value } = await loadModule(moduleWith({ code }));
    expect(hostPrograms(value)('n0', 1).step(0).ended?.detail).toContain(detail);
  });
});
