/** Recognizes the files of `lightcone test`. */
import { Gunzip, strFromU8 } from 'fflate';

const HEAD_BYTES = 1024;

/** The content decides. For a damaged file the name does, so that the right reader explains the damage. */
export async function programFileKind(file: File): Promise<'tape' | 'wasm' | undefined> {
  const head = await headOf(file).catch(() => '');
  if (head.startsWith('\0asm')) return 'wasm';
  if (/^\s*\{\s*"format":\s*"lightcone-tape"/.test(head) || /\.tape$/i.test(file.name)) return 'tape';
  return /\.wasm$/i.test(file.name) ? 'wasm' : undefined;
}

async function headOf(file: File): Promise<string> {
  const bytes = new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer());
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return strFromU8(bytes);
  let text = '';
  new Gunzip((piece) => {
    text += strFromU8(piece);
  }).push(bytes);
  return text;
}
