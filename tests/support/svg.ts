import { printSvg } from '../../src/draw/painters/svg.ts';
import { fileTheme } from '../../src/draw/palette.ts';

export const printed = (drawing) => printSvg(drawing, fileTheme('light'), '');
