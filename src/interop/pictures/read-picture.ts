/** Reads the run of a picture. The file is untrusted, so it is only searched: never parsed, and never drawn. */
import { strFromU8, Unzlib } from 'fflate';
import { fail, type Result } from '../../core/base/result.ts';
import { fileText } from '../file-text.ts';
import { RUN_START, type ScenarioFile, unpackRun } from './carried-run.ts';

const MIB = 1024 * 1024;
/** Several times the largest picture that the lab writes. */
export const MAX_PICTURE_BYTES = 32 * MIB;
/** So many characters tell a TeX file. */
const TEX_HEAD = 16 * 1024;
/** A comment, or the name of an element. */
const TAG = /<!--.*?(?:-->|$)|<(?:\w+:)?(\w+)[\s>]/gs;
/** The lab's SVG inside HTML or Markdown. */
const INLINE_PICTURE = new RegExp(`<svg\\s[^<>]{0,2000}=["']${RUN_START}`);
/** The lab's TikZ picture inside any text. */
const TEX_COMMENT = new RegExp(`^[ \\t]*% ?${RUN_START}\\d`, 'm');

const NAMES = { svg: 'an SVG image', page: 'a page', png: 'a PNG image', pdf: 'a PDF document', tex: 'a TeX file' };

/** Where the zlib stream begins, if another program has compressed the PNG's text or the PDF's metadata. */
const COMPRESSED = {
  png: /zTXtLightcone\0\0|iTXtLightcone\0[^\0]\0\0\0/,
  pdf: /\/Subtype\s?\/XML[^>]{0,200}>>\s{0,2}stream\r?\n/,
};
/** Deflate expands at most about a thousandfold, so one piece gives at most a megabyte. */
const PIECE_BYTES = 1024;

/** By content, whatever the file's name. */
export function pictureKind(bytes: Uint8Array): keyof typeof NAMES | undefined {
  const signature = strFromU8(bytes.subarray(0, 5), true);
  if (signature.startsWith('\x89PNG')) return 'png';
  if (signature === '%PDF-') return 'pdf';
  const text = textOf(bytes).trimStart();
  if (/^[%\\]/.test(text) && /\\begin\{tikzpicture\}|\\documentclass/.test(text.slice(0, TEX_HEAD))) return 'tex';
  if (text.startsWith('<') && rootOf(text) === 'svg') return 'svg';
  if (INLINE_PICTURE.test(text)) return 'page';
  return TEX_COMMENT.test(text) ? 'tex' : undefined;
}

function rootOf(markup: string): string | undefined {
  for (const [, name] of markup.matchAll(TAG)) if (name !== undefined) return name;
  return undefined;
}

/** undefined: it is not a picture. A failure completes a sentence that begins with the file's name. */
export function readPicture(bytes: Uint8Array): Result<ScenarioFile, string> | undefined {
  const kind = pictureKind(bytes);
  if (kind === undefined) return undefined;
  if (bytes.length > MAX_PICTURE_BYTES) return fail(`is larger than ${MAX_PICTURE_BYTES / MIB} MiB`);
  const run = unpackRun(kind === 'png' || kind === 'pdf' ? searchable(bytes, COMPRESSED[kind]) : textOf(bytes));
  // A PDF has its run near the end.
  const isCut = kind === 'pdf' && !strFromU8(bytes.subarray(-1024), true).includes('%%EOF');
  return run.ok ? run : fail(`is ${NAMES[kind]} ${isCut ? 'that is cut short' : run.error}`);
}

function textOf(bytes: Uint8Array): string {
  const text = fileText(bytes);
  return text.ok ? text.value : '';
}

function searchable(bytes: Uint8Array, compressed: RegExp): string {
  const source = strFromU8(bytes, true);
  const found = source.includes(RUN_START) ? null : compressed.exec(source);
  return found === null ? source : inflated(bytes.subarray(found.index + found[0].length).subarray(0, MIB));
}

/** Up to the stream's end or its first damage, and little more than a megabyte. */
function inflated(bytes: Uint8Array): string {
  let text = '';
  const inflater = new Unzlib((piece) => {
    text += strFromU8(piece, true);
  });
  try {
    for (let from = 0; from < bytes.length && text.length < MIB; from += PIECE_BYTES)
      inflater.push(bytes.subarray(from, from + PIECE_BYTES));
    return text;
  } catch {
    return text;
  }
}
