/** Vite's `import.meta.glob`. Tests and the command line are built with Vite too. */
interface ImportMeta {
  glob<Module>(pattern: string | readonly string[]): Record<string, () => Promise<Module>>;
  glob<Value>(pattern: string, options: { readonly import: string; readonly eager: true }): Record<string, Value>;
  glob(
    pattern: string | readonly string[],
    options: { readonly query: '?raw'; readonly import: 'default'; readonly eager: true },
  ): Record<string, string>;
  glob(
    pattern: string,
    options: { readonly query: '?raw'; readonly import: 'default' },
  ): Record<string, () => Promise<string>>;
}

/** A protocol's room, as text (src/tell/kept-room.ts). */
declare module '*.rooms?raw' {
  const text: string;
  // biome-ignore lint/style/noDefaultExport: Vite gives a file's text as its default export
  export default text;
}
