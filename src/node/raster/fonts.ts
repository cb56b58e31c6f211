/** The lab's fonts as static TrueType files. The page's own are variable and in subsets, which resvg cannot use. */
import interMedium from '@expo-google-fonts/inter/500Medium/Inter_500Medium.ttf?inline';
import interSemiBold from '@expo-google-fonts/inter/600SemiBold/Inter_600SemiBold.ttf?inline';
import monoMedium from '@expo-google-fonts/jetbrains-mono/500Medium/JetBrainsMono_500Medium.ttf?inline';
import monoSemiBold from '@expo-google-fonts/jetbrains-mono/600SemiBold/JetBrainsMono_600SemiBold.ttf?inline';
import { hasGlyph, withoutLigatures } from './true-type.ts';

/** By the family and weight of a drawing's `Font`. The weight 600 stands in for 650. */
export const FONT_FILES: Readonly<Record<'words' | 'values', Readonly<Record<500 | 650, Buffer>>>> = {
  words: { 500: fontOf(interMedium), 650: fontOf(interSemiBold) },
  values: { 500: fontOf(monoMedium), 650: fontOf(monoSemiBold) },
};

export const ALL_FONTS: readonly Buffer[] = Object.values(FONT_FILES).flatMap((weights) => Object.values(weights));

/** The characters that no font has, each once. */
export function missingGlyphs(text: string): readonly string[] {
  const drawn = new Set(text.replace(/[\t\n\r\p{Default_Ignorable_Code_Point}]/gu, ''));
  return [...drawn].filter((character) => !ALL_FONTS.some((font) => hasGlyph(font, character)));
}

export function bytesOf(dataUrl: string): Buffer<ArrayBuffer> {
  return Buffer.from(dataUrl.slice(dataUrl.indexOf(',') + 1), 'base64');
}

function fontOf(dataUrl: string): Buffer {
  return withoutLigatures(bytesOf(dataUrl));
}
