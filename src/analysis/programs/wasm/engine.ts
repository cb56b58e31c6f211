/** Globals that Node and all browsers have. The core is compiled without the types of either. */

export type CompiledModule = object;
export type HostCall = (...parameters: number[]) => number;
export type Imports = Readonly<Record<string, Readonly<Record<string, HostCall>>>>;

/** The exports of a module after `rewrite`. */
export interface Exports {
  readonly memory: { readonly buffer: ArrayBuffer };
  readonly fuel: { value: number };
  start(): void;
  poll(resumePoint: 0): void;
  dispatch(): void;
}

declare const WebAssembly: {
  validate(bytes: Uint8Array): boolean;
  compile(bytes: Uint8Array): Promise<CompiledModule>;
  Instance: new (module: CompiledModule, imports: Imports) => { readonly exports: Exports };
};
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (encoding: string, options: object) => { decode(bytes: Uint8Array): string };

export const wasm = WebAssembly;
export const encoder = new TextEncoder();
export const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
