/**
 * Makes a function pay fuel when it is entered, on each round of a loop, and for the bytes that it copies. It traps
 * when the fuel is below zero. That ends an endless loop without a second thread, at the same point in every engine.
 */
import { leb, Reader, Writer } from './binary.ts';

export const OP = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  branchTable: 0x0e,
  getGlobal: 0x23,
  setGlobal: 0x24,
  firstLoad: 0x28,
  lastStore: 0x3e,
  i32: 0x41,
  f32: 0x43,
  f64: 0x44,
  lessThan: 0x48,
  add: 0x6a,
  subtract: 0x6b,
  shiftRight: 0x76,
  prefixed: 0xfc,
} as const;
const NO_RESULT = 0x40;
const LAST_TRUNCATION = 7;
const MEMORY_COPY = 10;
const MEMORY_FILL = 11;

/** Copying 2⁵ bytes costs one unit. */
const COPY_SHIFT = 5;
/** A long function pays more, because it can do more between two payments. */
const CODE_BYTES_PER_UNIT = 8192;

/** `fuel` and `scratch` are indices of i32 globals. The result of the returned function is valid until its next call. */
export function meterWith(fuel: number, scratch: number): (body: Uint8Array) => Uint8Array {
  const getFuel = [OP.getGlobal, ...leb(fuel)];
  const getScratch = [OP.getGlobal, ...leb(scratch)];
  const pay = (amount: readonly number[]): number[] => [
    ...[...getFuel, ...amount, OP.subtract, OP.setGlobal, ...leb(fuel)],
    ...[...getFuel, OP.i32, 0, OP.lessThan, OP.if, NO_RESULT, OP.unreachable, OP.end],
  ];
  // The number of bytes is on top of the stack, and is put back there.
  const payForBytes = [
    ...[OP.setGlobal, ...leb(scratch)],
    ...pay([...getScratch, OP.i32, COPY_SHIFT, OP.shiftRight]),
    ...getScratch,
  ];
  const writer = new Writer();
  return (body) => {
    const payForCode = pay([OP.i32, ...leb(Math.ceil(body.length / CODE_BYTES_PER_UNIT))]);
    const reader = new Reader(body);
    let copied = 0;
    const insert = (at: number, code: readonly number[]): void => {
      writer.add(body.subarray(copied, at)).add(code);
      copied = at;
    };
    reader.list(skipLocals);
    insert(reader.at, payForCode);
    while (!reader.isDone) {
      const start = reader.at;
      const instruction = readInstruction(reader);
      if (instruction === 'loop') insert(reader.at, payForCode);
      if (instruction === 'bulk') insert(start, payForBytes);
    }
    return writer.add(body.subarray(copied)).take();
  };
}

function skipLocals(reader: Reader): void {
  reader.number();
  skipType(reader);
}

/** Only the four number types, or none. */
export function skipType(reader: Reader): void {
  const type = reader.byte();
  if (type !== NO_RESULT && (type < 0x7c || type > 0x7f)) throw unknown('type', type);
}

/** The opcodes that Go emits, as ranges, with the number of LEB128 immediates of each. */
const PLAIN_OPCODES: readonly (readonly [first: number, last: number, immediates: number])[] = [
  [0x00, 0x01, 0], // unreachable, nop
  [0x05, 0x05, 0], // else
  [0x0b, 0x0b, 0], // end
  [0x0c, 0x0d, 1], // br, br_if
  [0x0f, 0x0f, 0], // return
  [0x10, 0x10, 1], // call
  [0x11, 0x11, 2], // call_indirect
  [0x1a, 0x1b, 0], // drop, select
  [0x20, 0x24, 1], // locals and globals
  [0x3f, 0x42, 1], // memory.size, memory.grow, integer constants
  [0x45, 0xc4, 0], // arithmetic
];
const IMMEDIATES = Int8Array.from(
  { length: 256 },
  (_, opcode) => PLAIN_OPCODES.find(([first, last]) => first <= opcode && opcode <= last)?.[2] ?? -1,
);

/** Throws on an instruction that Go does not emit: it might wait, allocate or catch the host's exceptions. */
function readInstruction(reader: Reader): 'loop' | 'bulk' | 'other' {
  const opcode = reader.byte();
  const immediates = IMMEDIATES[opcode] ?? -1;
  if (immediates >= 0) skipNumbers(reader, immediates);
  else if (opcode >= OP.block && opcode <= OP.if) skipType(reader);
  else if (opcode >= OP.firstLoad && opcode <= OP.lastStore) skipAddress(reader);
  else if (opcode === OP.branchTable) skipNumbers(reader, reader.number() + 1);
  else if (opcode === OP.f32) reader.at += 4;
  else if (opcode === OP.f64) reader.at += 8;
  else if (opcode === OP.prefixed) return readPrefixed(reader);
  else throw unknown('instruction', opcode);
  return opcode === OP.loop ? 'loop' : 'other';
}

function readPrefixed(reader: Reader): 'bulk' | 'other' {
  const opcode = reader.number();
  if (opcode <= LAST_TRUNCATION) return 'other';
  if (opcode !== MEMORY_COPY && opcode !== MEMORY_FILL) throw unknown('instruction', (OP.prefixed << 8) | opcode);
  skipNumbers(reader, opcode === MEMORY_COPY ? 2 : 1);
  return 'bulk';
}

/** Bit 6 of the alignment announces the index of a memory before the offset. */
function skipAddress(reader: Reader): void {
  skipNumbers(reader, reader.number() & 64 ? 2 : 1);
}

function skipNumbers(reader: Reader, count: number): void {
  for (let left = count; left > 0; left -= 1) reader.number();
}

function unknown(what: string, code: number): Error {
  return new Error(`it uses the unsupported ${what} 0x${code.toString(16)}`);
}
