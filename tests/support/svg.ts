import { fileTheme } from '../../src/scene/palette.ts';
import { printSvg } from '../../src/scene/svg.ts';

export const printed = (drawing) => printSvg(drawing, fileTheme('light'), '');
