/** Checks that a file is a Go program that can run on the virtual clock, and compiles it. */
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { customSection, HEADER, KIND, type Reader, readerOf, readSections, SECTION, type Section } from './binary.ts';
import { type CompiledModule, decoder, wasm } from './engine.ts';
import { MAX_MODULE_BYTES, MAX_TABLE_ENTRIES, MIB } from './limits.ts';
import { rewrite } from './rewrite.ts';

export interface GoModule {
  readonly compiled: CompiledModule;
  /** The names of the WASI functions that it imports. */
  readonly calls: readonly string[];
}

export const WASI = 'wasi_snapshot_preview1';
export const REAL_TIME_HINT =
  'To run the program in real time, build a native executable and pass it to lightcone test --bin.';
const BUILD = 'GOOS=wasip1 GOARCH=wasm go build -o node.wasm';
const FUNCTION_NAMES = 1;

/** The error says why the module cannot run, and what to do. */
export async function loadModule(bytes: Uint8Array): Promise<Result<GoModule, string>> {
  const refuse = (reason: string): Result<never, string> => fail(`${reason} ${REAL_TIME_HINT}`);
  if (!isWasm(bytes)) return refuse(`The file is not a WebAssembly module. Build one with "${BUILD}".`);
  if (bytes.length > MAX_MODULE_BYTES) return refuse(`The module is larger than ${MAX_MODULE_BYTES / MIB} MiB.`);
  // A component has layer 1 in the upper half of the version.
  if (bytes[6] === 1) return refuse(notGo('is a WebAssembly component'));
  if (!wasm.validate(bytes)) return refuse(`The module is damaged or incomplete. Build it again with "${BUILD}".`);
  try {
    const sections = readSections(bytes.subarray(HEADER.length));
    const functions = functionNames(sections);
    const problem = buildProblem(sections, functions);
    if (problem !== undefined) return refuse(problem);
    const calls = readerOf(sections, SECTION.import).list(readWasiImport);
    return ok({ compiled: await wasm.compile(rewrite(sections, functions)), calls });
  } catch (error) {
    return refuse(`The module cannot run on the virtual clock: ${error instanceof Error ? error.message : error}.`);
  }
}

export function isWasm(bytes: Uint8Array): boolean {
  return HEADER.slice(0, 4).every((byte, index) => bytes[index] === byte);
}

function buildProblem(sections: readonly Section[], functions: ReadonlyMap<string, number>): string | undefined {
  const producers = decoder.decode(customSection(sections, 'producers') ?? new Uint8Array());
  if (/TinyGo/.test(producers) || functions.keys().some((name) => name.startsWith('tinygo_')))
    return notGo('was built with TinyGo');
  if (/Rust|rustc/.test(producers)) return notGo('was built from Rust');
  const imports = readerOf(sections, SECTION.import);
  if (imports.number() > 0 && /^go(js)?$/.test(imports.text()))
    return `The module was built with GOOS=js. Build it with "${BUILD}".`;
  if (!producers.includes('Go cmd/compile') && !functions.has('wasm_pc_f_loop'))
    return notGo('was not built by Go, or another tool has stripped it');
  if (functions.size === 0)
    return 'The module is stripped, and the virtual clock needs its function names. Build it without -ldflags=-s and without wasm-opt.';
  if (functions.has('_rt0_wasm_wasip1_lib')) return 'The module is a library. Build it without -buildmode=c-shared.';
  return undefined;
}

function notGo(finding: string): string {
  return `The module ${finding}. The virtual clock needs the standard Go compiler: "${BUILD}".`;
}

function functionNames(sections: readonly Section[]): ReadonlyMap<string, number> {
  const names = readerOf(readSections(customSection(sections, 'name') ?? new Uint8Array()), FUNCTION_NAMES);
  const count = names.number();
  if (count > MAX_TABLE_ENTRIES) throw new Error('it has too many functions');
  return new Map(
    Array.from({ length: count }, () => {
      const index = names.number();
      return [names.text(), index];
    }),
  );
}

function readWasiImport(reader: Reader): string {
  const from = reader.text();
  const name = reader.text();
  if (from !== WASI || reader.byte() !== KIND.function)
    throw new Error(`it imports ${JSON.stringify(`${from}.${name}`.slice(0, 80))}, which is not a WASI function`);
  reader.number();
  return name;
}
